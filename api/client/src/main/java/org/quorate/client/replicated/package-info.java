/**
 * Provides building blocks for distributed applications: a replicated map, a cluster-wide lock and leader election.
 * They keep working correctly in the quorate partition when machines are partitioned, crash and restart.
 */
@NullMarked
package org.quorate.client.replicated;

import org.jspecify.annotations.NullMarked;
