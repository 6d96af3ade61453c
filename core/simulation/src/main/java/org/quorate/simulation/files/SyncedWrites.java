package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/**
 * Checks that fsync means durable in the cluster (docs/internals/filesystem-guarantees.md#why-a-synced-change-survives). The idle cluster has every state of the
 * tree on which fsync has succeeded, whichever machines have lost power and in whatever order they have booted.
 */
final class SyncedWrites {
    private SyncedWrites() {}

    /** Checks the idle cluster. Returns the violation, or null if there is none. */
    static @Nullable InvariantViolation violation(FileSystemSimulation all) {
        TreeRevision end = all.machines().getFirst().store().state();
        return all.syncs().stream()
                .filter(sync -> !end.comesFrom(sync.point()) && !all.history().mayLoseSyncedWrites(end, sync.point()))
                .findFirst()
                .map(sync -> new InvariantViolation(
                        "SyncedWrites",
                        "version %d is lost, although node %d had synced it at %d ms"
                                .formatted(sync.point().version(), sync.nodeId(), sync.atNanos() / 1_000_000)))
                .orElse(null);
    }
}
