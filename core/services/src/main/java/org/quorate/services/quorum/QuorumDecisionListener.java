package org.quorate.services.quorum;

import org.quorate.base.RingId;

/** Receives the decisions of a quorum provider (spec 30 §5). */
@FunctionalInterface
public interface QuorumDecisionListener {
    /**
     * Reports a decision.
     *
     * @param view the members of the partition, in ascending order
     * @param ringId the id of the configuration to which the decision applies
     */
    void onQuorum(int[] view, boolean quorate, RingId ringId);
}
