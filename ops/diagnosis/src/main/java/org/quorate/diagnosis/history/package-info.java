/** Events from lines of a log, and the story that they tell. */
@NullMarked
package org.quorate.diagnosis.history;

import org.jspecify.annotations.NullMarked;
