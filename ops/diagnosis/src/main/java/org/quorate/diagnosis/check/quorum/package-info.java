/** The checks of votes and quorum, with the codes {@code QR-QUORUM-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.quorum;

import org.jspecify.annotations.NullMarked;
