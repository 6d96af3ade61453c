package org.quorate.services.votequorum;

import org.quorate.services.framework.ConfigVersions;

/**
 * Keeps a node from counting the votes of one version of corosync.conf against the quorum of another, which corosync does and which can
 * cause a split brain. The rules have the numbers of spec 30 §4.5. None applies to a member with this node's {@code config_version}.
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

    /** Records new expected votes for the members that accept them whatever their value, which are those with the sender's version. */
    void onExpectedVotesSet(int senderNodeId, int expectedVotes) {
        long version = versions.announcedVersion(senderNodeId);
        for (NodeVotes node : nodeVoteTable.voters()) {
            if (node.configVersion == version) {
                node.reportedExpectedVotes = expectedVotes;
            }
        }
    }

    /**
     * Returns the expected votes that this node may take over from a message (rule 1). A sender with another version cannot lower them below
     * the configured ones, because its number may leave out votes that this node counts.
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
            // The message can be from before a reload.
            return acceptedExpectedVotes(node.nodeId, node.reportedExpectedVotes);
        }
        if (compareWithOwnVersion(node) >= 0 || settings.expectedVotesTracking) {
            return node.reportedExpectedVotes;
        }
        // An outdated member keeps expecting removed nodes (rule 1), which must not raise this node's quorum.
        return Math.min(node.reportedExpectedVotes, Math.max(configuredExpectedVotes, nodeVoteTable.us.expectedVotes));
    }

    /**
     * Returns the votes that are needed because of members with other versions, or 0 if no rule applies.
     *
     * @param quorum the votes that would be needed otherwise
     */
    int requiredVotes(int quorum) {
        if (settings.twoNode) {
            return 0;
        }
        return NodeVoteTable.saturated(Math.max(requiredForUnlistedVotes(), requiredForNewerMembers(quorum)));
    }

    /** Applies rule 2: votes beyond this node's nodelist count only towards a majority that includes them. */
    private long requiredForUnlistedVotes() {
        long surplus = 0;
        for (NodeVotes node : nodeVoteTable.voters()) {
            if (node.isMember() && !nodeVoteTable.listedVotesByNode.isEmpty() && compareWithOwnVersion(node) != 0) {
                surplus +=
                        Math.max(0, (long) node.votes - nodeVoteTable.listedVotesByNode.getOrDefault(node.nodeId, 0));
            }
        }
        // Lowered expected votes take the place of the listed ones.
        long listed = Math.min(
                nodeVoteTable.highestExpectedVotes(), (long) nodeVoteTable.listedVotes + nodeVoteTable.deviceVotes);
        return surplus == 0 ? 0 : VoteCount.majorityOf(listed + surplus);
    }

    /** Applies rule 3: the votes of members with a newer version count only towards the majority that they expect. */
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
