/** Rules of the packet filter that let only a cluster's own addresses reach its ports. */
@NullMarked
package org.quorate.management.firewall;

import org.jspecify.annotations.NullMarked;
