/** Serves the configuration map to clients and compares its version between nodes (spec 30 §7). */
@NullMarked
package org.quorate.services.cmap;

import org.jspecify.annotations.NullMarked;
