/**
 * The log destinations: stderr, log file and syslog, in corosync's exact formats. A separate thread writes to them
 * (spec 50 §7).
 */
@NullMarked
package org.quorate.daemon.log;

import org.jspecify.annotations.NullMarked;
