/** The tools that are compatible with corosync's, and the senders of SNMP traps and D-Bus signals. */
@NullMarked
package org.quorate.tools;

import org.jspecify.annotations.NullMarked;
