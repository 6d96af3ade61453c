/**
 * The keys of corosync.conf. Each is described once, and parsing, validation, the map, reloading and the manual are all
 * derived from that description.
 */
@NullMarked
package org.quorate.config.key;

import org.jspecify.annotations.NullMarked;
