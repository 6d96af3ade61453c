/** Reads and writes the integers of packets in byte arrays, in little-endian, big-endian or the sender's byte order. */
@NullMarked
package org.quorate.base.wire;

import org.jspecify.annotations.NullMarked;
