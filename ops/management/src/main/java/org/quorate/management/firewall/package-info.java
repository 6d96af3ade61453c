/** Packet filter rules that allow only a cluster's own addresses to reach its ports. */
@NullMarked
package org.quorate.management.firewall;

import org.jspecify.annotations.NullMarked;
