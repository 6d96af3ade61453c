package org.quorate.clusterfs.log;

import java.util.List;

/**
 * The structured form of a replication log line, so that programs which interpret the line do not depend on its
 * wording.
 */
public sealed interface ReplicationEvent {
    /** A verification has found that this member's checksum differs from another member's. */
    record ChecksumMismatch() implements ReplicationEvent {}

    /**
     * Callers received EBUSY or EIO because their changes were not applied in time.
     *
     * @param nodeIds the unsigned IDs of the nodes that the line names as the cause; empty if it names none
     */
    record CallersTimedOut(List<Integer> nodeIds) implements ReplicationEvent {
        public CallersTimedOut {
            nodeIds = List.copyOf(nodeIds);
        }
    }
}
