/** The device on each node, which asks the server and casts the vote (spec 80 §3.4, §8). */
@NullMarked
package org.quorate.qdevice.device;

import org.jspecify.annotations.NullMarked;
