package org.quorate.clusterfs.log;

import java.util.List;

/** What a log line of the replication reports, for the lines that programs interpret. It does not depend on their wording. */
public sealed interface ReplicationEvent {
    /** A verification has found that this member's checksum differs from another member's. */
    record ChecksumMismatch() implements ReplicationEvent {}

    /**
     * Callers were answered with EBUSY because their changes were not applied in time.
     *
     * @param nodeIds the unsigned ids of the nodes that the line names as the cause; empty if it names none
     */
    record CallersTimedOut(List<Integer> nodeIds) implements ReplicationEvent {
        public CallersTimedOut {
            nodeIds = List.copyOf(nodeIds);
        }
    }
}
