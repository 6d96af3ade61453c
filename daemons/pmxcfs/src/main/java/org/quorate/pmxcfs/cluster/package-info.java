/**
 * The node as a member of a cluster (spec 60 §8). {@link org.quorate.pmxcfs.cluster.CorosyncConnection} is the thread
 * that talks to the local corosync, and it passes all events to {@link org.quorate.clusterfs.node.ReplicatedTreeWriter} on
 * the owner thread. Outgoing messages go to the group's sender thread, so that the owner thread never blocks.
 */
@NullMarked
package org.quorate.pmxcfs.cluster;

import org.jspecify.annotations.NullMarked;
