/** The checks of single nodes and their machines, with the codes {@code QR-NODE-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.node;

import org.jspecify.annotations.NullMarked;
