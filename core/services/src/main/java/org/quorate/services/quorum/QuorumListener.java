package org.quorate.services.quorum;

import org.quorate.base.RingId;

/**
 * Receives the notifications for a tracking client of the quorum service (spec 30 §5). It must not call into the
 * service from within a callback.
 */
public interface QuorumListener {
    /**
     * Reports the provider's decision.
     *
     * @param view the members of the partition, in ascending order; the listener may keep the array
     */
    void onQuorum(boolean quorate, RingId ringId, int[] view);

    /** Reports the membership after a synchronisation. Only clients of model v1 receive this. */
    void onNodeList(RingId ringId, int[] members, int[] joined, int[] left);
}
