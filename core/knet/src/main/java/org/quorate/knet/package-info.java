/**
 * Implements the links between hosts (spec 10). The inputs are datagrams, timers and messages to send; the outputs are
 * datagrams, received messages and link states.
 */
@NullMarked
package org.quorate.knet;

import org.jspecify.annotations.NullMarked;
