/** The checks of high availability, with the codes {@code QR-HA-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.ha;

import org.jspecify.annotations.NullMarked;
