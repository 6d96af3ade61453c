/**
 * Implements the ring (spec 20). The inputs are packets, timers and messages to send; the outputs are packets, ordered
 * messages and configuration changes.
 */
@NullMarked
package org.quorate.totem;

import org.jspecify.annotations.NullMarked;
