/** The health checks of host services. */
@NullMarked
package org.quorate.ha.daemons.health;

import org.jspecify.annotations.NullMarked;
