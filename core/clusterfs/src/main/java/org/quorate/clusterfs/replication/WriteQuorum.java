package org.quorate.clusterfs.replication;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.clusterfs.commit.WriteAuthority;
import org.quorate.clusterfs.message.CpgProcessId;

/** Decides from the nodes' votes whether a group may write. */
@FunctionalInterface
public interface WriteQuorum {
    /**
     * Returns whether corosync reports this node's partition as quorate. The answer decides what is applied, so all
     * nodes must use the same source.
     */
    boolean isQuorate();

    /**
     * Returns whether these members are enough to preserve a write. The ring can be quorate through the votes of nodes
     * without a running file system. If the ring's quorum alone decides, as in pmxcfs, the answer is always true, and a
     * write that few members have is lost if the others continue without them. Otherwise writes wait until the members
     * are a majority by themselves.
     */
    default boolean holdsWith(List<CpgProcessId> members) {
        return true;
    }

    /** Returns the authority with which these members may write now. */
    default WriteAuthority authority(List<CpgProcessId> members) {
        return isQuorate() && holdsWith(members) ? WriteAuthority.QUORUM : WriteAuthority.NONE;
    }

    /** Returns whether no partition can be quorate without the node of one of these members, unless an operator lowers the votes. */
    default boolean isInEveryQuorum(List<CpgProcessId> members) {
        return false;
    }

    /** Returns the IDs of the known voting nodes other than these members, in ascending order, for use in messages. */
    default List<Integer> missing(List<CpgProcessId> members) {
        return List.of();
    }

    /** Returns the IDs of the cluster's other nodes, with or without votes, in ascending order, for use in messages. */
    default List<Integer> absent(List<CpgProcessId> members) {
        return List.of();
    }

    /** Returns whether corosync has denied quorum to the ring in which the group's current events happen. */
    default boolean isRingWithoutQuorum() {
        return !isQuorate();
    }

    /** Returns the nodes of the ring in which this node lacks quorum, which may be a later ring than the group's. */
    default Set<Integer> nodesOfRingWithoutQuorum() {
        return Set.of();
    }

    /** Returns the sequence of the quorate ring in which the group's current events happen; 0 if it is unknown. */
    default long ringSequence() {
        return 0;
    }

    default QdeviceTimeouts deviceTimeouts() {
        return QdeviceTimeouts.DEFAULT;
    }

    /** Returns the way to the witness, if there is one. Each of its answers is followed by a report of the quorum. */
    default Optional<WitnessLink> witness() {
        return Optional.empty();
    }

    default VoteLayout layout() {
        return VoteLayout.UNKNOWN;
    }
}
