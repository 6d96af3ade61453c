package org.quorate.management.spi;

import java.util.List;
import java.util.Map;
import org.quorate.client.VoteInfo;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;

/** The corosync of a machine, Quorate's or the original. Unless stated otherwise, a call throws a {@link Refusal} if it does not run or does not answer. */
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

    /** Whether it runs without quorum. The mount says so too, but only when the file system has heard of it. */
    default boolean lacksQuorum() throws Refusal {
        return isRunning() && !isQuorate();
    }

    /** The listed nodes that are not in its ring. */
    default List<ListedNode> absent(ClusterConf conf) throws Refusal {
        return without(conf, members());
    }

    /**
     * The listed nodes whose votes it does not count; use this together with numbers of votes. While a new ring synchronises, which a
     * quorum device can prolong, votes are those of the new ring but {@link #members} are those of the old one.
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
