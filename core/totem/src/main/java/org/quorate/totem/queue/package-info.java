/** Provides message buffers and the queues that hold received and outgoing messages (spec 20 §3). */
@NullMarked
package org.quorate.totem.queue;

import org.jspecify.annotations.NullMarked;
