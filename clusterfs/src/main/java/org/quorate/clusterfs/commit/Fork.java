package org.quorate.clusterfs.commit;

import java.util.List;

/**
 * The point from which a tree was changed without a real quorum: in local mode, or under lowered expected votes.
 *
 * @param id distinguishes the forks of two partitions that begin at the same version
 * @param base the last version of the tree that a quorum wrote, unsigned
 * @param inherited the hashes of the commit log at the base and after each change that was pending then. The fork includes these changes,
 *     so it lacks nothing of a node whose log ends with one of the hashes
 */
public record Fork(long id, long base, List<Long> inherited) {

    /** Copies the list. */
    public Fork {
        inherited = List.copyOf(inherited);
    }
}
