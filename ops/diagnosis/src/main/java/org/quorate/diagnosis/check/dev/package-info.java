/** The checks of the QDevice, with the codes {@code QR-DEV-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.dev;

import org.jspecify.annotations.NullMarked;
