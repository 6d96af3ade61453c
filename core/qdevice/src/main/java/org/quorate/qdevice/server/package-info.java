/** The server, which decides (spec 80 §3.3, §6). */
@NullMarked
package org.quorate.qdevice.server;

import org.jspecify.annotations.NullMarked;
