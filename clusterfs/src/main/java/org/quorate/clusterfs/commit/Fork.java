package org.quorate.clusterfs.commit;

import java.util.List;

/**
 * The point from which a tree was changed without a majority of the nodes, so that other nodes may have continued it differently.
 *
 * @param id distinguishes the forks of two partitions that begin at the same version
 * @param isForced whether it was changed without a real quorum: in local mode, or under lowered expected votes
 * @param base the last version of the tree before that, unsigned
 * @param inherited the hashes of the commit log at the base and after each change that was pending then. The fork includes these changes,
 *     so it lacks nothing of a node whose log ends with one of the hashes
 */
public record Fork(long id, boolean isForced, long base, List<Long> inherited) {

    /** Copies the list. */
    public Fork {
        inherited = List.copyOf(inherited);
    }

    /** Returns whether the fork includes the state of a log that has this hash. */
    boolean inherits(long hash) {
        return hash != LogState.UNKNOWN_HASH && inherited.contains(hash);
    }
}
