/** Encodes and decodes the five types of knet packets (spec 10 §2). */
@NullMarked
package org.quorate.knet.packet;

import org.jspecify.annotations.NullMarked;
