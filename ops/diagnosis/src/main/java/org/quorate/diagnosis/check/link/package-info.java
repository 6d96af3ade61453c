/** The checks of the links and the network below them, with the codes {@code QR-LINK-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.link;

import org.jspecify.annotations.NullMarked;
