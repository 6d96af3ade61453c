package org.quorate.client.replicated;

import org.quorate.base.RingId;

/**
 * The quorum state that a member's node reports.
 *
 * @param ring the ring to which the state applies
 */
record ReportedQuorumState(RingId ring, boolean isQuorate) {
    static final ReportedQuorumState UNKNOWN = new ReportedQuorumState(RingId.NONE, false);
}
