package org.quorate.services.votequorum;

import org.quorate.base.RingId;

/**
 * Receives the notifications for a tracking client of votequorum (spec 30 §5). It must not call into the service from
 * within a callback.
 */
public interface VotequorumListener {
    /**
     * Reports the quorum state after each synchronisation, and whenever quorum or the device's registration changes.
     */
    void onQuorum(long context, VotequorumNotification state);

    /**
     * Reports the members during each synchronisation, before the quorum notification. The listener may keep the array.
     */
    void onNodeList(long context, RingId ringId, int[] members);

    void onExpectedVotes(long context, int expectedVotes);
}
