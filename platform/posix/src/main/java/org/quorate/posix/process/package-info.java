/** Controls a daemon's own process: scheduling, memory locking, the session and account lookups. */
@NullMarked
package org.quorate.posix.process;

import org.jspecify.annotations.NullMarked;
