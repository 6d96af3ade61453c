/** The checks of joins and removals of nodes, with the codes {@code QR-JOIN-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.join;

import org.jspecify.annotations.NullMarked;
