/** Finds application payloads in network packets, so that they can be removed from a recording. */
@NullMarked
package org.quorate.engine.payload;

import org.jspecify.annotations.NullMarked;
