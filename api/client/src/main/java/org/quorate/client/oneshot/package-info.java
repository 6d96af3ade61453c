/** The client's one-shot mode for command-line tools: a timeout on each call, no reconnection, no logging, and threads only for events. */
@NullMarked
package org.quorate.client.oneshot;

import org.jspecify.annotations.NullMarked;
