/** Defines what the HA manager needs from the outside. */
@NullMarked
package org.quorate.ha.spi;

import org.jspecify.annotations.NullMarked;
