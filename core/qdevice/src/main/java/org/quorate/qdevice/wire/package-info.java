/** Encodes and decodes the messages between the QDevice and qnetd (spec 80 §2). */
@NullMarked
package org.quorate.qdevice.wire;

import org.jspecify.annotations.NullMarked;
