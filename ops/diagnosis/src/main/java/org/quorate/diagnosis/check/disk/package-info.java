/** The checks of the disks that hold the state, with the codes {@code QR-DISK-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.disk;

import org.jspecify.annotations.NullMarked;
