/** For people: all that is wrong with a corosync.conf, and what another one would change. The daemon's own reader is the judge. */
@NullMarked
package org.quorate.config.audit;

import org.jspecify.annotations.NullMarked;
