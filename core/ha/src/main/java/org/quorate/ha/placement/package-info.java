/** Selects nodes for services, by rules and by load. */
@NullMarked
package org.quorate.ha.placement;

import org.jspecify.annotations.NullMarked;
