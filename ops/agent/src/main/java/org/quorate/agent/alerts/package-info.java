/**
 * Decides which alerts are sent, when, and by which node. The code is deterministic: the package {@code linux} gives it
 * the time, and carries out its decisions.
 */
@NullMarked
package org.quorate.agent.alerts;

import org.jspecify.annotations.NullMarked;
