/** What both daemons are made of: a loop, a log, connections, the socket for their tools. */
@NullMarked
package org.quorate.qdevice.daemons.process;

import org.jspecify.annotations.NullMarked;
