/** The checks of the timeouts, with the codes {@code QR-TIME-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.time;

import org.jspecify.annotations.NullMarked;
