/** The keys of corosync.conf, each described once: reading, checking, the map, a reload and the manual follow from that. */
@NullMarked
package org.quorate.config.key;

import org.jspecify.annotations.NullMarked;
