/** Replays recorded runs of corosync's configuration test against this module. */
@NullMarked
package org.quorate.config.replay;

import org.jspecify.annotations.NullMarked;
