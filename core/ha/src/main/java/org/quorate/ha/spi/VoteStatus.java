package org.quorate.ha.spi;

import org.quorate.base.VoteTenure;
import org.quorate.ha.status.QuorumRelaxation;

/**
 * The votes of this node's partition. A QDevice's votes count in both numbers, among the present ones only while it casts them.
 *
 * @param configuredVotes the sum of the votes in corosync.conf, whatever the expected votes were set to
 * @param relaxation the first option of corosync.conf that lets a minority be quorate; else {@code LOWERED_EXPECTED_VOTES} if the quorum
 *     in force is at most half of the configured votes; else {@code NONE}
 * @param deviceVotes the part of the present votes that the QDevice casts
 * @param tenure what the QDevice has reported; it is at least as new as the votes
 */
public record VoteStatus(
        long configuredVotes, long presentVotes, QuorumRelaxation relaxation, long deviceVotes, VoteTenure tenure) {
    /** Creates the votes of a partition without a QDevice. */
    public VoteStatus(long configuredVotes, long presentVotes, QuorumRelaxation relaxation) {
        this(configuredVotes, presentVotes, relaxation, 0, VoteTenure.NONE);
    }

    public VoteStatus withTenure(VoteTenure reported) {
        return new VoteStatus(configuredVotes, presentVotes, relaxation, deviceVotes, reported);
    }

    /** Returns whether the previous majority may have had no node in common with this one. */
    public boolean dependsOnDevice() {
        return deviceVotes > 0 && 2 * (presentVotes - deviceVotes) <= configuredVotes;
    }
    /** Returns whether no other partition can give the same answer, provided that this one has quorum. */
    public boolean isExclusive() {
        return relaxation == QuorumRelaxation.NONE || 2 * presentVotes > configuredVotes;
    }
}
