/** Implements the decisions of the watchdog multiplexer. */
@NullMarked
package org.quorate.ha.watchdog;

import org.jspecify.annotations.NullMarked;
