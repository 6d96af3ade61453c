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
        // Both halves of a split know how many votes the device has. If both counted them, both would have a majority.
        if (nodeVoteTable.us.has(VotequorumNodeFlags.QDEVICE_CAST_VOTE)) {
            votes += nodeVoteTable.deviceVotes;
            members++;
        }
        if (maxExpected > 0) {
            // With allow_downscale, two of three nodes shut down cleanly. If the last one then expected only its own
            // vote, it would stay quorate when the two restart behind a partition and form a majority.
            boolean downscale = allowDownscale && allowDecrease;
            expected = downscale ? Math.max(evBarrier, maxExpected) : maxExpected;
        }
        // The expected votes decide, because each side of a split is a majority of those whom it sees. But if five
        // nodes are present and expect only three votes, a quorum of two would let both sides of the next split go on.
        long quorum = majorityOf(Math.max(expected, votes));
        // A and B expect three votes, and C, which also knows of D and E, expects five. If the quorum fell to two when
        // C is cut off, A and B would be quorate beside C, D and E.
        if (!allowDecrease) {
            quorum = Math.max(currentQuorum, quorum);
        }
        // One of two nodes crashes, and the survivor can never be a majority. two_node lets it go on, at the price that
        // both nodes go on after a partition. Once a third node is present, the majority rule applies again.
        if (settings.twoNode && members <= 2) {
            quorum = 1;
        }
        return new VoteCount(NodeVoteTable.saturated(votes), NodeVoteTable.saturated(quorum));
    }

    static long majorityOf(long votes) {
        return (votes + 2) / 2;
    }
}
