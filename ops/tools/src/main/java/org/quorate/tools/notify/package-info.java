/** What corosync-notifyd tells, and where to: the log, SNMP traps, signals of D-Bus (spec 50 §19). */
@NullMarked
package org.quorate.tools.notify;

import org.jspecify.annotations.NullMarked;
