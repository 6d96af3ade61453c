/** Provides virtual time: a node reads the time of the input that it is processing, and arms timers relative to it. */
@NullMarked
package org.quorate.base.time;

import org.jspecify.annotations.NullMarked;
