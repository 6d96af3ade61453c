/** The checks of the cluster file system, with the codes {@code QR-FS-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.fs;

import org.jspecify.annotations.NullMarked;
