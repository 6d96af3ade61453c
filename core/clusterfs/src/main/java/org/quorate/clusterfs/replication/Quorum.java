package org.quorate.clusterfs.replication;

import java.util.List;
import org.quorate.clusterfs.commit.Authority;
import org.quorate.clusterfs.message.ProcessId;

/** What the votes of nodes say about writing. */
@FunctionalInterface
public interface Quorum {
    /** Whether this node's partition may write, as corosync says. Decides what is applied, so all nodes must ask the same. */
    boolean isQuorate();

    /**
     * Whether these members are enough to keep a write. The ring can be quorate by votes of nodes without a running file system. Where it
     * decides alone the answer is always yes, as in the original: then what few members have is lost if others go on without them. Else
     * writes wait until the members are a majority by themselves.
     */
    default boolean holdsWith(List<ProcessId> members) {
        return true;
    }

    /** Returns the right by which these members may write now. */
    default Authority authority(List<ProcessId> members) {
        return isQuorate() && holdsWith(members) ? Authority.QUORUM : Authority.NONE;
    }

    /** Returns whether no partition can be quorate without the node of one of these members, unless an operator lowers the votes. */
    default boolean isInEveryQuorum(List<ProcessId> members) {
        return false;
    }

    /** Node ids of who has votes besides these, as far as they are known; ascending. For people. */
    default List<Integer> missing(List<ProcessId> members) {
        return List.of();
    }

    /** Node ids of the cluster's other nodes, with votes or without; ascending. For people. */
    default List<Integer> absent(List<ProcessId> members) {
        return List.of();
    }
}
