package org.quorate.management.spi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.client.VoteInfo;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;

/**
 * Queries and controls the corosync of a machine, whether it is Quorate's or the C implementation. Unless stated
 * otherwise, a call throws a {@link OperationException} if corosync is not running or does not answer.
 */
public interface CorosyncControl {
    /** Returns false if no corosync accepts a connection. One that accepts it and does not answer is an error. */
    boolean isRunning() throws OperationException;

    boolean isQuorate() throws OperationException;

    /** Returns the ids of the nodes in its ring. */
    List<Integer> members() throws OperationException;

    /** Returns the votes as this node counts them. */
    VoteInfo votes() throws OperationException;

    /** Returns what votequorum knows of each of the {@link #members}. */
    List<VoteInfo> memberVotes() throws OperationException;

    /** Returns the numbers of the connected links for each of the {@link #members}. */
    Map<Integer, List<Integer>> connectedLinks() throws OperationException;

    /** Returns the value of a key in cmap, unless it is missing or is no integer. */
    Optional<Long> number(String key) throws OperationException;

    /** Returns the {@code config_version} that it runs with. */
    default long version() throws OperationException {
        return number("totem.config_version").orElse(0L);
    }

    /** Returns whether it has loaded {@code totem.secondary_keyfile}, which the C implementation ignores. */
    boolean hasSecondaryKey() throws OperationException;

    /** Changes the votes of a node until the next reload. */
    void setVotes(int node, int votes) throws OperationException;

    /** Changes the expected votes until the next reload. */
    void setExpectedVotes(int votes) throws OperationException;

    /** Makes the corosync of another node exit. */
    void kill(int node, String reason) throws OperationException;

    /**
     * Returns whether corosync is running without quorum. The mount shows this too, but only after pmxcfs has been
     * notified.
     */
    default boolean lacksQuorum() throws OperationException {
        return isRunning() && !isQuorate();
    }

    /** Returns the listed nodes that are not in the ring. */
    default List<NodelistEntry> absent(EditableCorosyncConf conf) throws OperationException {
        return without(conf, members());
    }

    /**
     * Returns the listed nodes whose votes do not count. Use this method together with vote counts: while a new ring
     * synchronises, which a QDevice can prolong, the votes are those of the new ring but {@link #members} are those of
     * the old one.
     */
    default List<NodelistEntry> notCounted(EditableCorosyncConf conf) throws OperationException {
        return without(conf, counted(memberVotes()));
    }

    /** Returns the ids of the nodes whose votes count. */
    static List<Integer> counted(List<VoteInfo> members) {
        return members.stream()
                .filter(node -> node.state() == VoteInfo.State.MEMBER)
                .map(VoteInfo::nodeId)
                .toList();
    }

    /** Returns whether no other node loses quorum when the local one leaves. */
    static boolean canBeSpared(VoteInfo own, List<VoteInfo> members) {
        return members.size() == 1
                || !own.flags().contains(VoteInfo.Flag.QUORATE)
                || votesWithout(own.nodeId(), members, own.deviceVotes()) >= own.quorum();
    }

    /**
     * Returns the votes that each of the other members keeps when a node leaves. Each counts the QDevice only if its own corosync-qdevice
     * casts the vote. If B's has stopped, B still has quorum with A, but loses it when A leaves, and its watchdog resets it.
     */
    static int votesWithout(int node, List<VoteInfo> members, int deviceVotes) {
        boolean isCast = members.stream().allMatch(member -> member.flags().contains(VoteInfo.Flag.DEVICE_CAST_VOTE));
        return members.stream()
                        .filter(member -> member.nodeId() != node && member.state() == VoteInfo.State.MEMBER)
                        .mapToInt(VoteInfo::votes)
                        .sum()
                + (isCast ? deviceVotes : 0);
    }

    private static List<NodelistEntry> without(EditableCorosyncConf conf, List<Integer> members) {
        return conf.nodes().stream()
                .filter(node -> !members.contains(node.id()))
                .toList();
    }
}
