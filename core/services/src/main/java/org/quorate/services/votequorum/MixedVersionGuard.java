package org.quorate.services.votequorum;

import org.quorate.services.framework.ConfigVersions;

/**
 * Keeps a node from counting the votes of one version of corosync.conf against the quorum of another, which corosync does and which can
 * cause a split brain. The rules have the numbers of spec 30 §4.5. None applies to a member with this node's {@code config_version}.
 *
 * <p>The examples below use this cluster: nodes 1 to 3 run with a version that lists node 4 without a vote, and expect
 * three votes. Node 4 already runs with the next version, in which it has a vote, and expects four. Nodes 2 and 3 are
 * quorate by their version, so nodes 1 and 4 must not be.
 */
final class MixedVersionGuard {
    private final ConfigVersions versions;
    private final QuorumSettings settings;
    private final NodeVoteTable nodeVoteTable;

    private int configuredExpectedVotes;

    MixedVersionGuard(ConfigVersions versions, QuorumSettings settings, NodeVoteTable nodeVoteTable) {
        this.settings = settings;
        this.versions = versions;
        this.nodeVoteTable = nodeVoteTable;
    }

    void setConfiguredExpectedVotes(int expectedVotes) {
        configuredExpectedVotes = expectedVotes;
    }

    /** Records the version with which a node has reported its votes, and what it expects by its own account. */
    void onNodeInfo(NodeVotes node, int expectedVotes) {
        node.configVersion = versions.announcedVersion(node.nodeId);
        node.reportedExpectedVotes = expectedVotes;
    }

    /**
     * Records new expected votes for the members that accept them whatever their value, which are those with the
     * sender's version. Otherwise rule 3 would go on demanding a majority of the number that an operator has just
     * lowered on the newer members.
     */
    void onExpectedVotesSet(int senderNodeId, int expectedVotes) {
        long version = versions.announcedVersion(senderNodeId);
        for (NodeVotes node : nodeVoteTable.voters()) {
            if (node.configVersion == version) {
                node.reportedExpectedVotes = expectedVotes;
            }
        }
    }

    /**
     * Returns the expected votes that this node may take over from a message (rule 1). If node 4 adopted the three
     * votes that node 1 expects, it would count itself and node 1 as two out of three, and be quorate beside nodes 2
     * and 3. A sender with another version therefore cannot go below the configured votes, or below what an operator
     * has lowered them to here.
     */
    int acceptedExpectedVotes(int senderNodeId, int expectedVotes) {
        if (versions.announcedVersion(senderNodeId) == versions.localVersion()) {
            return expectedVotes;
        }
        return Math.max(expectedVotes, Math.min(configuredExpectedVotes, nodeVoteTable.us.expectedVotes));
    }

    /** Returns the expected votes to count for a node that has just reported them, and whose word on them counts. */
    int countedExpectedVotes(NodeVotes node) {
        if (node.nodeId == nodeVoteTable.us.nodeId) {
            // This node announces three votes, and loads a version with four before the message comes back. The old
            // message must not lower them again.
            return acceptedExpectedVotes(node.nodeId, node.reportedExpectedVotes);
        }
        if (compareWithOwnVersion(node) >= 0 || settings.expectedVotesTracking) {
            return node.reportedExpectedVotes;
        }
        // A has missed the removal of two of five nodes, and by rule 1 keeps expecting five. If B and C counted that,
        // they would need all three votes, and stop at the next failure.
        return Math.min(node.reportedExpectedVotes, Math.max(configuredExpectedVotes, nodeVoteTable.us.expectedVotes));
    }

    /**
     * Returns the votes that are needed because of members with other versions, or 0 if no rule applies.
     *
     * @param quorum the votes that would be needed otherwise
     */
    int requiredVotes(int quorum) {
        // two_node does not rest on a majority. If A has reloaded and B has not, a bound could only stop a node whose
        // own configuration lets it run alone.
        if (settings.twoNode) {
            return 0;
        }
        return NodeVoteTable.saturated(Math.max(requiredForUnlistedVotes(), requiredForNewerMembers(quorum)));
    }

    /**
     * Applies rule 2: votes beyond this node's nodelist count only towards a majority that includes them. Node 1 lists
     * three votes, and node 4 brings one more. If node 1 counted that as two out of three, it would be quorate beside
     * nodes 2 and 3, so it needs three out of four.
     */
    private long requiredForUnlistedVotes() {
        // Without node IDs in the nodelist, every vote would look unlisted, so this rule is then off.
        long surplus = 0;
        for (NodeVotes node : nodeVoteTable.voters()) {
            if (node.isMember() && !nodeVoteTable.listedVotesByNode.isEmpty() && compareWithOwnVersion(node) != 0) {
                surplus +=
                        Math.max(0, (long) node.votes - nodeVoteTable.listedVotesByNode.getOrDefault(node.nodeId, 0));
            }
        }
        // An operator lowers the expected votes because most nodes are dead. A majority of the listed votes would keep
        // the survivors without quorum all the same, so the lowered number takes their place.
        long listed = Math.min(
                nodeVoteTable.highestExpectedVotes(), (long) nodeVoteTable.listedVotes + nodeVoteTable.deviceVotes);
        return surplus == 0 ? 0 : VoteCount.majorityOf(listed + surplus);
    }

    /**
     * Applies rule 3: the votes of members with a newer version count only towards the majority that they expect. A has
     * missed two joins, and lists A, B and C. It meets B, which lists five nodes. Rule 2 sees no unlisted vote, so A
     * would count two out of three, and be quorate beside C, D and E. A needs either three votes, or its own quorum
     * without that of B.
     */
    private long requiredForNewerMembers(int quorum) {
        long votes = 0;
        int expectedVotes = 0;
        for (NodeVotes node : nodeVoteTable.voters()) {
            if (node.isMember() && compareWithOwnVersion(node) > 0) {
                votes += node.votes;
                expectedVotes = Math.max(expectedVotes, node.reportedExpectedVotes);
            }
        }
        return votes == 0 ? 0 : Math.min(quorum + votes, VoteCount.majorityOf(expectedVotes));
    }

    private int compareWithOwnVersion(NodeVotes node) {
        return Long.compareUnsigned(node.configVersion, versions.localVersion());
    }
}
