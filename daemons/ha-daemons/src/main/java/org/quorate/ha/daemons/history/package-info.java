/** Records the events of the HA daemons on the local disk, and reports a reset after the boot. */
@NullMarked
package org.quorate.ha.daemons.history;

import org.jspecify.annotations.NullMarked;
