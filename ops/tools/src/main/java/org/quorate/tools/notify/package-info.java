/**
 * Defines the notifications of corosync-notifyd and their outputs: the log, SNMP traps and D-Bus signals (spec 50 §19).
 */
@NullMarked
package org.quorate.tools.notify;

import org.jspecify.annotations.NullMarked;
