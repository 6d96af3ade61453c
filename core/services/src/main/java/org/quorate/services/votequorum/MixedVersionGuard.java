package org.quorate.services.votequorum;

import java.util.Map;
import org.quorate.config.cmap.Cmap;
import org.quorate.services.cmap.CmapService;

/**
 * Keeps a node from counting the votes of one version of corosync.conf against the quorum of another, which corosync does and which can
 * cause a split brain (spec 30 §4.5). Neither of its two rules applies to members that have this node's {@code config_version}.
 */
final class MixedVersionGuard {
    private final Cmap cmap;
    private final NodeVoteTable nodeVoteTable;

    private Map<Integer, Integer> listedVotesByNode = Map.of();
    private int configuredExpectedVotes;

    MixedVersionGuard(Cmap cmap, NodeVoteTable nodeVoteTable) {
        this.cmap = cmap;
        this.nodeVoteTable = nodeVoteTable;
    }

    /** Records what this node's configuration says. The map is empty without a nodelist. */
    void configure(Map<Integer, Integer> votesByNode, int expectedVotes) {
        listedVotesByNode = votesByNode;
        configuredExpectedVotes = expectedVotes;
    }

    /** Returns the version of the sender of the message that is being delivered. A node announces a new version before its new votes. */
    long versionOf(int senderNodeId) {
        return CmapService.announcedVersion(cmap, senderNodeId);
    }

    /**
     * Returns the expected votes that this node may take over from a message. A sender with another version cannot lower them below the
     * configured ones, because its number may leave out votes that this node counts.
     */
    int acceptedExpectedVotes(int senderNodeId, int expectedVotes) {
        if (versionOf(senderNodeId) == CmapService.configuredVersion(cmap)) {
            return expectedVotes;
        }
        return Math.max(expectedVotes, Math.min(configuredExpectedVotes, nodeVoteTable.us.expectedVotes));
    }

    /**
     * Returns the quorum that is needed because members with another version have more votes than this node's nodelist gives them, or 0 if
     * none has. It is a majority of the listed votes together with that surplus. Lowered expected votes take the place of the listed ones.
     */
    int quorumWithUnlistedVotes() {
        long surplus = unlistedVotes();
        if (surplus == 0) {
            return 0;
        }
        long listed = Math.min(
                nodeVoteTable.highestExpectedVotes(), (long) nodeVoteTable.listedVotes + nodeVoteTable.deviceVotes);
        return NodeVoteTable.saturated((listed + surplus) / 2 + 1);
    }

    private long unlistedVotes() {
        if (listedVotesByNode.isEmpty()) {
            return 0;
        }
        long ownVersion = CmapService.configuredVersion(cmap);
        long surplus = 0;
        for (NodeVotes node : nodeVoteTable.voters()) {
            if (node.isMember() && node.configVersion != ownVersion) {
                surplus += Math.max(0, (long) node.votes - listedVotesByNode.getOrDefault(node.nodeId, 0));
            }
        }
        return surplus;
    }
}
