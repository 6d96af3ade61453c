/** The checks of the clients of corosync, with the codes {@code QR-CLIENT-NNN}. */
@NullMarked
package org.quorate.diagnosis.check.client;

import org.jspecify.annotations.NullMarked;
