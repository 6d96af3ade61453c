/** Implements qnetd, which decides which partition gets the vote (spec 80 §3.3, §6). */
@NullMarked
package org.quorate.qdevice.server;

import org.jspecify.annotations.NullMarked;
