/** Contains the types that the QDevice and qnetd share. */
@NullMarked
package org.quorate.qdevice;

import org.jspecify.annotations.NullMarked;
