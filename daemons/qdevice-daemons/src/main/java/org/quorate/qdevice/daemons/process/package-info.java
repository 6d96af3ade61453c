/** Provides what both daemons share: the event loop, the log, connections and the control socket. */
@NullMarked
package org.quorate.qdevice.daemons.process;

import org.jspecify.annotations.NullMarked;
