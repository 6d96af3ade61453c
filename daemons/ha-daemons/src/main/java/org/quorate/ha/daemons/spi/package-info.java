/** What the package of a resource type provides to the guard. */
@NullMarked
package org.quorate.ha.daemons.spi;

import org.jspecify.annotations.NullMarked;
