package org.quorate.services.votequorum;

/**
 * The result of one vote count (spec 30 §4.5 {@code calc}).
 *
 * @param totalVotes the votes present, including the device's if it votes for this node
 * @param quorum the votes needed. corosync keeps this in eight bits, so beyond 255 it wraps to a small number and every
 *     partition is quorate; here it is exact
 */
record VoteCount(int totalVotes, int quorum) {
    /**
     * Counts the votes.
     *
     * @param allowDecrease whether the quorum may fall below the current one
     * @param maxExpected the expected votes to use, or 0 for the highest that any member expects
     * @param evBarrier the lower bound for allow_downscale
     */
    static VoteCount of(
            NodeVoteTable nodeVoteTable,
            QuorumSettings settings,
            boolean allowDecrease,
            boolean allowDownscale,
            int maxExpected,
            int evBarrier,
            int currentQuorum) {
        long expected = nodeVoteTable.highestExpectedVotes();
        long votes = nodeVoteTable.memberVotes();
        int members = nodeVoteTable.memberCount();
        if (nodeVoteTable.us.has(VotequorumNodeFlags.QDEVICE_CAST_VOTE)) {
            votes += nodeVoteTable.deviceVotes;
            members++;
        }
        if (maxExpected > 0) {
            boolean downscale = allowDownscale && allowDecrease;
            expected = downscale ? Math.max(evBarrier, maxExpected) : maxExpected;
        }
        long quorum = majorityOf(Math.max(expected, votes));
        if (!allowDecrease) {
            quorum = Math.max(currentQuorum, quorum);
        }
        if (settings.twoNode && members <= 2) {
            quorum = 1;
        }
        return new VoteCount(NodeVoteTable.saturated(votes), NodeVoteTable.saturated(quorum));
    }

    static long majorityOf(long votes) {
        return (votes + 2) / 2;
    }
}
