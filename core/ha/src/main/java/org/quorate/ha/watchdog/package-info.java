/** Decides from the updates of the guard's clients whether the watchdog may be fed. */
@NullMarked
package org.quorate.ha.watchdog;

import org.jspecify.annotations.NullMarked;
