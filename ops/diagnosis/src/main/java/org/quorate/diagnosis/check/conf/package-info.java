/** The checks of corosync.conf and the key, with the codes {@code QR-CONF-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.conf;

import org.jspecify.annotations.NullMarked;
