/** The log of the HA daemons, and the notifications about fencing. */
@NullMarked
package org.quorate.ha.daemons.log;

import org.jspecify.annotations.NullMarked;
