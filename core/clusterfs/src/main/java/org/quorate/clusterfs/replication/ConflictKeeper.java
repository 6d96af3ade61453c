package org.quorate.clusterfs.replication;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.CommitLogState;
import org.quorate.clusterfs.commit.TreeFork;
import org.quorate.clusterfs.commit.TreeLineage;
import org.quorate.clusterfs.tree.ConflictArchive;
import org.quorate.clusterfs.tree.StoreException;

/** Keeps a copy of this node's tree before a leader's replaces it, if it has changes that the leader's lacks. */
final class ConflictKeeper {
    private final ReplicationStateMachine machine;
    private final TreeReplication files;
    private final CommitLog log;
    private final ConflictArchive archive;

    ConflictKeeper(ReplicationStateMachine machine, TreeReplication files, CommitLog log, ConflictArchive archive) {
        this.machine = machine;
        this.files = files;
        this.log = log;
        this.archive = archive;
    }

    /**
     * Compares this node's past with the leader's, and returns whether a copy was needed.
     *
     * @param known the common version, if the members are known to have applied the same changes differently
     */
    boolean keepIfDiverged(TreeLineage lineage, @Nullable TreeFork fork, OptionalLong known) throws StoreException {
        OptionalLong byLogs = divergenceByLogs(lineage, fork);
        OptionalLong common = byLogs.isPresent() && files.hasOwnEntries() ? byLogs : files.divergence();
        common = common.isPresent() ? common : known;
        if (common.isEmpty()) {
            return false;
        }
        String file = archive.keep(files.tree(), common.getAsLong());
        machine.log(
                EventData.of(EventCode.CHANGES_LOST).withSubject(file),
                Level.WARNING,
                ("this node has changes that the cluster lacks, and the cluster's files replace them;"
                                + " the changes are saved in %s ('quorate fs conflicts' lists and restores them)")
                        .formatted(file));
        return true;
    }

    private OptionalLong divergenceByLogs(TreeLineage lineage, @Nullable TreeFork fork) {
        CommitLogState own = log.state();
        // A log keeps only its last fork, so the forks also accuse a tree that is merely behind. Local mode has no
        // terms.
        boolean doLineagesTell = own.lineage().isRelatedTo(lineage)
                && !TreeFork.isPresentAndForced(own.fork())
                && !TreeFork.isPresentAndForced(fork);
        OptionalLong byForks = doLineagesTell ? OptionalLong.empty() : own.divergenceFrom(fork);
        return byForks.isPresent()
                ? byForks
                : own.lineage().divergenceFrom(lineage, own.tree().version());
    }
}
