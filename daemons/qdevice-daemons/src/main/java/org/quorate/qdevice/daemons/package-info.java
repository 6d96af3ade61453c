/** Provides the corosync-qdevice and corosync-qnetd daemons. */
@NullMarked
package org.quorate.qdevice.daemons;

import org.jspecify.annotations.NullMarked;
