/** The process that owns the watchdog device, and feeds it on behalf of the CRM and the LRM. */
@NullMarked
package org.quorate.ha.daemons.mux;

import org.jspecify.annotations.NullMarked;
