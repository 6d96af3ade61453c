package org.quorate.management.spi;

import java.util.List;
import java.util.Map;
import org.quorate.client.VoteInfo;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;

/**
 * Queries and controls the corosync of a machine, whether it is Quorate's or the C implementation. Unless stated
 * otherwise, a call throws a {@link Refusal} if corosync is not running or does not answer.
 */
public interface Ring {
    /** Returns false if no corosync accepts a connection. One that accepts it and does not answer is an error. */
    boolean isRunning() throws Refusal;

    boolean isQuorate() throws Refusal;

    /** Returns the ids of the nodes in its ring. */
    List<Integer> members() throws Refusal;

    /** Returns the votes as this node counts them. */
    VoteInfo votes() throws Refusal;

    /** Returns what votequorum knows of each of the {@link #members}. */
    List<VoteInfo> memberVotes() throws Refusal;

    /** Returns the numbers of the connected links for each of the {@link #members}. */
    Map<Integer, List<Integer>> connectedLinks() throws Refusal;

    /** Returns the {@code config_version} that it runs with. */
    long version() throws Refusal;

    /** Changes the votes of a node until the next reload. */
    void setVotes(int node, int votes) throws Refusal;

    /** Changes the expected votes until the next reload. */
    void setExpectedVotes(int votes) throws Refusal;

    /** Makes the corosync of another node exit. */
    void kill(int node, String reason) throws Refusal;

    /**
     * Returns whether corosync is running without quorum. The mount shows this too, but only after pmxcfs has been
     * notified.
     */
    default boolean lacksQuorum() throws Refusal {
        return isRunning() && !isQuorate();
    }

    /** Returns the listed nodes that are not in the ring. */
    default List<ListedNode> absent(ClusterConf conf) throws Refusal {
        return without(conf, members());
    }

    /**
     * Returns the listed nodes whose votes do not count. Use this method together with vote counts: while a new ring
     * synchronises, which a QDevice can prolong, the votes are those of the new ring but {@link #members} are those of
     * the old one.
     */
    default List<ListedNode> notCounted(ClusterConf conf) throws Refusal {
        return without(conf, counted(memberVotes()));
    }

    /** Returns the ids of the nodes whose votes count. */
    static List<Integer> counted(List<VoteInfo> members) {
        return members.stream()
                .filter(node -> node.state() == VoteInfo.State.MEMBER)
                .map(VoteInfo::nodeId)
                .toList();
    }

    private static List<ListedNode> without(ClusterConf conf, List<Integer> members) {
        return conf.nodes().stream()
                .filter(node -> !members.contains(node.id()))
                .toList();
    }
}
