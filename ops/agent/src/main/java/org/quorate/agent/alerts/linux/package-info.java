/** Runs alerting on a real machine: its files, its threads, the requests between nodes, and the deliveries. */
@NullMarked
package org.quorate.agent.alerts.linux;

import org.jspecify.annotations.NullMarked;
