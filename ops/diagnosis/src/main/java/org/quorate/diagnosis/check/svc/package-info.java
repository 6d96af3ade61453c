/** The checks of the systemd services, with the codes {@code QR-SVC-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.svc;

import org.jspecify.annotations.NullMarked;
