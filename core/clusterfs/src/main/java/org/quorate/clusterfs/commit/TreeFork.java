package org.quorate.clusterfs.commit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last point from which a tree was changed without a majority of the nodes, so that other nodes may have continued
 * it differently.
 *
 * @param id distinguishes the forks of two partitions that begin at the same version
 * @param base the last version of the tree before the fork, unsigned; for an accepted fork, the fork's last version
 * @param term the number of the log's term at the base
 * @param inherited the hashes of the commit log at the base and after each change that was pending then. The fork
 *     includes these changes, so it has everything that a node has whose log ends with one of the hashes
 * @param confirmed how many of those pending changes were confirmed, so that a quorum may have committed them
 */
public record TreeFork(long id, Kind kind, long base, long term, List<Long> inherited, int confirmed) {

    /** Who has made the changes since the base. The ordinals are part of the wire format. */
    public enum Kind {
        /** A real quorum without a majority of running file systems. */
        QUORUM,
        /** A node in local mode, or a partition with lowered expected votes. */
        FORCED,
        /** The fork began as a forced fork, and a real quorum has continued it. */
        FORCED_THEN_QUORUM,
        /** A majority has taken the tree over. The fork is remembered so that nodes which were part of it are recognized. */
        ACCEPTED
    }

    /** Copies the list. */
    public TreeFork {
        inherited = List.copyOf(inherited);
    }

    /** Returns whether the tree has changes that no real quorum wrote and no majority has accepted. */
    public boolean isForced() {
        return kind == Kind.FORCED || kind == Kind.FORCED_THEN_QUORUM;
    }

    public static boolean isPresentAndForced(@Nullable TreeFork fork) {
        return fork != null && fork.isForced();
    }

    /** Returns the fork after a real quorum has changed the tree. */
    public TreeFork continuedByQuorum() {
        return kind == Kind.FORCED ? new TreeFork(id, Kind.FORCED_THEN_QUORUM, base, term, inherited, confirmed) : this;
    }

    /** Returns the fork after a majority has taken over the tree at this version. */
    public TreeFork acceptedAt(long version) {
        return kind == Kind.ACCEPTED ? this : new TreeFork(id, Kind.ACCEPTED, version, term, List.of(), 0);
    }

    /** Returns the last version, unsigned, that a quorum may have committed in the term of the base. */
    long lastOfQuorum() {
        return base + confirmed;
    }

    /** Returns whether the fork includes the state of a log that has this hash. */
    boolean inherits(long hash) {
        return hash != CommitLogState.UNKNOWN_HASH && inherited.contains(hash);
    }
}
