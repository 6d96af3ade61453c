/** Settings that fit what was measured. */
@NullMarked
package org.quorate.diagnosis.advice;

import org.jspecify.annotations.NullMarked;
