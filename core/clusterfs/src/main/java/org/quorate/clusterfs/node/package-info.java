/**
 * The logic of one node of the cluster file system, without I/O. {@link org.quorate.clusterfs.node.ReplicatedTreeWriter}
 * receives corosync's quorum, vote and group events, and the changes that callers request. The daemon drives it with
 * threads and connections, and the simulation drives it in virtual time.
 */
@NullMarked
package org.quorate.clusterfs.node;

import org.jspecify.annotations.NullMarked;
