/** Represents log lines as data: the protocol code emits events, and sinks render them. */
@NullMarked
package org.quorate.base.log;

import org.jspecify.annotations.NullMarked;
