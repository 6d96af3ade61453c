/** Recommends timeouts from measured round trips and stalls. */
@NullMarked
package org.quorate.diagnosis.advice;

import org.jspecify.annotations.NullMarked;
