/** Implements the programs of corosync-qdevice and corosync-qnetd, with their exact options and output. */
@NullMarked
package org.quorate.tools.qdevice;

import org.jspecify.annotations.NullMarked;
