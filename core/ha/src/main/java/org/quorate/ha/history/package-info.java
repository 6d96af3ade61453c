/** The format of a node's HA event log, and the reason for a reset that follows from it. */
@NullMarked
package org.quorate.ha.history;

import org.jspecify.annotations.NullMarked;
