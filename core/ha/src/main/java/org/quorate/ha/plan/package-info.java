/** Predicts what the master would do after a change. */
@NullMarked
package org.quorate.ha.plan;

import org.jspecify.annotations.NullMarked;
