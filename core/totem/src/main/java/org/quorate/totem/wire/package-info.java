/** Encodes and decodes the six messages of the ring protocol (spec 20 §2). */
@NullMarked
package org.quorate.totem.wire;

import org.jspecify.annotations.NullMarked;
