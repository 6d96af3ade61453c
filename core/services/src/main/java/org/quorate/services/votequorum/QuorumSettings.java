package org.quorate.services.votequorum;

import org.quorate.config.key.KeyValues;
import org.quorate.config.key.QuorumKeys;

/** The quorum section as it is in force (spec 30 §4.4). Owned by {@link VotequorumService}, filled by {@link QuorumConfiguration}. */
final class QuorumSettings {

    boolean twoNode;
    boolean waitForAll;
    /** wait_for_all was not set and follows two_node. */
    boolean waitForAllFollowsTwoNode;

    TieBreaker tieBreaker = TieBreaker.NONE;
    /** As read at start, before an odd number of nodes switched it off. */
    TieBreaker tieBreakerAtStart = TieBreaker.NONE;

    boolean lastManStanding;
    int lastManStandingWindowMs = KeyValues.defaults().integer(QuorumKeys.LAST_MAN_STANDING_WINDOW_MS);
    boolean allowDownscale;
    boolean expectedVotesTracking;

    /** Whether a quorum device may register. */
    boolean deviceAllowed = true;

    int deviceTimeoutMs = KeyValues.defaults().integer(QuorumKeys.DEVICE_TIMEOUT_MS);
    int deviceSyncTimeoutMs = KeyValues.defaults().integer(QuorumKeys.DEVICE_SYNC_TIMEOUT_MS);
}
