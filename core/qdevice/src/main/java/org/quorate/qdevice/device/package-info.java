/** Implements the QDevice on each node, which queries qnetd and casts the vote (spec 80 §3.4, §8). */
@NullMarked
package org.quorate.qdevice.device;

import org.jspecify.annotations.NullMarked;
