package org.quorate.clusterfs.node;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.base.JoinCounts;
import org.quorate.base.VotequorumFlag;
import org.quorate.clusterfs.commit.WriteAuthority;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.replication.VoteLayout;
import org.quorate.clusterfs.status.ClusterInformation;

/**
 * Decides from the votes of a group's members whether they may write while the ring is quorate.
 *
 * @param needed the votes that the members need; 0 if any members will do
 * @param votes the votes by node ID; unlisted nodes have 1
 * @param count how corosync arrives at quorum
 * @param ring the IDs of the nodes in the ring
 * @param joins the join counts of those nodes, if the ring is quorate
 */
public record WriteQuorumRule(
        int needed, Map<Integer, Integer> votes, Count count, Set<Integer> ring, JoinCounts joins) {

    /**
     * corosync's vote count.
     *
     * @param expected the highest expected votes of a node in the ring
     * @param present the votes of the ring, including those of a QDevice that votes for it
     * @param device the votes of a QDevice, cast or not
     * @param needsMajority whether only a majority of the configured votes can be quorate, unless an operator lowers
     *     the votes
     */
    public record Count(int expected, int present, int device, boolean needsMajority) {
        /** The count when nothing is known. A change is then considered safe only when all members have it. */
        public static final Count UNKNOWN = new Count(0, 0, 0, false);
    }

    /** The rule when nothing is known about the nodes. */
    public static final WriteQuorumRule ANY = new WriteQuorumRule(0, Map.of());

    private static final int DEFAULT = 1;

    /** The flags with which quorum depends on more than the sum of the members' votes. */
    private static final int MORE_THAN_ARITHMETIC = VotequorumFlag.mask(
            VotequorumFlag.TWO_NODE,
            VotequorumFlag.LAST_MAN_STANDING,
            VotequorumFlag.AUTO_TIE_BREAKER,
            VotequorumFlag.QDEVICE_REGISTERED);

    /** The flags with which a partition can be quorate without a majority of the configured votes. */
    private static final int WITHOUT_MAJORITY = VotequorumFlag.mask(
            VotequorumFlag.TWO_NODE,
            VotequorumFlag.LAST_MAN_STANDING,
            VotequorumFlag.ALLOW_DOWNSCALE,
            VotequorumFlag.AUTO_TIE_BREAKER,
            VotequorumFlag.QDEVICE_MASTER_WINS);

    /**
     * What votequorum reports for the local node (spec 40 §13).
     *
     * @param flags the protocol's bits
     * @param quorum the votes that a ring needs
     * @param highestExpected the highest expected votes of a node in the ring
     * @param totalVotes the votes of the ring, including those of a QDevice that votes for it
     * @param deviceVotes the votes of a QDevice, cast or not
     */
    public record Report(int flags, int quorum, int highestExpected, int totalVotes, int deviceVotes) {}

    /** Copies the collections. */
    public WriteQuorumRule {
        votes = Map.copyOf(votes);
        ring = Set.copyOf(ring);
    }

    /** Creates a rule that knows neither corosync's count nor the ring. */
    public WriteQuorumRule(int needed, Map<Integer, Integer> votes) {
        this(needed, votes, Count.UNKNOWN, Set.of(), JoinCounts.NONE);
    }

    /**
     * Returns the rule that follows from corosync's report. Both the daemon and the simulation get their rules here.
     *
     * @param needsMajority whether writes need running file systems with a majority of the votes, and not only a
     *     quorate ring
     */
    public static WriteQuorumRule of(Report report, ClusterInformation cluster, boolean needsMajority) {
        WriteQuorumRule rule = needsMajority && (report.flags() & MORE_THAN_ARITHMETIC) == 0
                ? majority(report.quorum(), cluster)
                : ofRing(cluster);
        return rule.counted(new Count(
                report.highestExpected(),
                report.totalVotes(),
                report.deviceVotes(),
                (report.flags() & WITHOUT_MAJORITY) == 0));
    }

    /** Returns the rule under which the ring's quorum alone decides, as in pmxcfs. */
    public static WriteQuorumRule ofRing(ClusterInformation cluster) {
        return majority(0, cluster);
    }

    /**
     * Returns the rule under which the running file systems need a majority of the configured votes by themselves.
     *
     * @param needed the votes for a majority
     */
    static WriteQuorumRule majority(int needed, ClusterInformation cluster) {
        return new WriteQuorumRule(
                needed,
                cluster.nodes().stream()
                        .collect(Collectors.toMap(
                                ClusterInformation.Node::nodeId, ClusterInformation.Node::votes, (a, b) -> b)));
    }

    WriteQuorumRule counted(Count next) {
        return new WriteQuorumRule(needed, votes, next, ring, joins);
    }

    /** Returns the rule for the ring of these nodes. */
    public WriteQuorumRule inRing(Collection<Integer> nodeIds, JoinCounts joinCounts) {
        return new WriteQuorumRule(needed, votes, count, Set.copyOf(nodeIds), joinCounts);
    }

    VoteLayout layout() {
        // After the removal of a node, the expected votes fall later than the node list, and no event reports that.
        // With the old number, a later group would conclude that the absent nodes had lost quorum, and write without
        // their changes.
        int expected = votes.isEmpty() ? count.expected() : (int) Math.min(count.expected(), total() + count.device());
        // A tie breaker and its like can give quorum to exactly half of the votes.
        int quorum = count.needsMajority() ? expected / 2 + 1 : (expected + 1) / 2;
        boolean hasDevice = count.device() > 0;
        boolean isTwoNode = count.expected() == 2 && !count.needsMajority() && !hasDevice;
        return new VoteLayout(votes, ring, joins, quorum - count.device(), hasDevice, isTwoNode);
    }

    /** Returns the authority with which these members write in a quorate ring. */
    public WriteAuthority authority(List<CpgProcessId> members) {
        if (!holdsWith(members)) {
            return WriteAuthority.NONE;
        }
        long all = total() + count.device();
        // An operator lowers the expected votes on A, while B and C are still a majority elsewhere. A's changes are
        // marked as forced, so that they yield in the merge. last_man_standing and allow_downscale lower the votes as
        // an operator does, and the count does not show which of them did it.
        if (count.expected() > 0 && count.expected() < all && 2L * count.present() <= all) {
            // The votes are read after the verdict, and may already show that the QDevice's vote is gone.
            boolean isQuorumLost = count.needsMajority() && 2L * count.present() <= count.expected();
            return isQuorumLost ? WriteAuthority.NONE : WriteAuthority.FORCED;
        }
        return layout().isMajority(nodeIds(members)) ? WriteAuthority.MAJORITY : WriteAuthority.QUORUM;
    }

    /** Returns whether no partition can be quorate without the node of one of these members, unless an operator lowers the votes. */
    public boolean isInEveryQuorum(List<CpgProcessId> members) {
        // A change is committed without the other nodes only if they can never be quorate without one that has it. One
        // of two nodes is quorate with the QDevice's vote, so its peer must not commit without it. The others must also
        // lack a plain majority, which is enough for them until they have begun to expect the QDevice's votes (spec 30
        // §4.4).
        long others = total() - layout().votesOf(nodeIds(members));
        return count.needsMajority() && 2 * others < total() && 2 * (others + count.device()) <= total();
    }

    private long total() {
        return VoteLayout.totalOf(votes);
    }

    private static Set<Integer> nodeIds(List<CpgProcessId> members) {
        Set<Integer> nodeIds = HashSet.newHashSet(members.size());
        for (CpgProcessId member : members) {
            nodeIds.add(member.nodeId());
        }
        return nodeIds;
    }

    /** Returns whether the nodes of these processes would be quorate by themselves. */
    public boolean holdsWith(List<CpgProcessId> members) {
        return needed == 0
                || nodeIds(members).stream()
                                .mapToLong(node -> votes.getOrDefault(node, DEFAULT))
                                .sum()
                        >= needed;
    }

    /** Returns the voting nodes that run none of these processes, in ascending order. */
    public List<Integer> missing(List<CpgProcessId> members) {
        return absent(members).stream()
                .filter(node -> votes.getOrDefault(node, DEFAULT) > 0)
                .toList();
    }

    /** Returns all nodes that run none of these processes, in ascending order. */
    public List<Integer> absent(List<CpgProcessId> members) {
        Set<Integer> present = nodeIds(members);
        return votes.keySet().stream()
                .filter(node -> !present.contains(node))
                .sorted(Integer::compareUnsigned)
                .toList();
    }
}
