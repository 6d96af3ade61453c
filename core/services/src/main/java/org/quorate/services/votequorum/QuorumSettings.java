package org.quorate.services.votequorum;

import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.QuorumConfigKeys;

/**
 * The effective settings of the quorum section (spec 30 §4.4). {@link VotequorumService} owns them, and
 * {@link QuorumConfigurationReader} fills them in.
 */
final class QuorumSettings {

    boolean twoNode;
    boolean waitForAll;
    /** Whether wait_for_all is not configured, and so follows two_node. */
    boolean waitForAllFollowsTwoNode;

    TieBreaker tieBreaker = TieBreaker.NONE;
    /** The tie breaker as read at startup, before an odd number of nodes may have disabled it. */
    TieBreaker tieBreakerAtStart = TieBreaker.NONE;

    boolean lastManStanding;
    int lastManStandingWindowMs = ConfigKeyValues.defaults().integer(QuorumConfigKeys.LAST_MAN_STANDING_WINDOW_MS);
    boolean allowDownscale;
    boolean expectedVotesTracking;

    /** Whether a quorum device may register and vote. */
    boolean deviceAllowed = true;

    int deviceTimeoutMs = ConfigKeyValues.defaults().integer(QuorumConfigKeys.DEVICE_TIMEOUT_MS);
    int deviceSyncTimeoutMs = ConfigKeyValues.defaults().integer(QuorumConfigKeys.DEVICE_SYNC_TIMEOUT_MS);
}
