/** Connects the HA manager to the cluster file system, the votes, the clocks and the guard of a real node. */
@NullMarked
package org.quorate.ha.daemons.linux;

import org.jspecify.annotations.NullMarked;
