package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that the file systems recover. Once all faults are repaired, they are all in one group, in sync and writable
 * (spec 60 §4.7), within {@link #boundMillis} after the ring of all nodes has formed.
 */
public final class FilesRecovery {
    /**
     * The time limit. Rejoining waits 6 s, a join and a state exchange take time, and a wrong tree needs one more round
     * of both.
     */
    private static final long BOUND_MILLIS = 40_000;

    private FilesRecovery() {}

    /** Returns the time limit for the recovery, in ms. */
    public static long boundMillis() {
        return BOUND_MILLIS;
    }

    /** Describes the state of each machine whose file system has not recovered yet. The list is empty if all have. */
    public static List<String> stragglers(FileSystemSimulation all) {
        List<String> stragglers = new ArrayList<>();
        for (SimulatedFileSystem machine : all.machines()) {
            SimulatedPmxcfsProcess process = machine.process();
            String name = "node " + machine.node().nodeId();
            if (process == null) {
                stragglers.add(name + " has no process");
            } else if (process.mode() != SyncMode.SYNCED) {
                stragglers.add(name + " is in mode " + process.mode());
            } else if (process.members().size() != all.machines().size() || !process.isQuorate()) {
                stragglers.add(name + " is in a group with " + process.members()
                        + (process.isQuorate() ? "" : " without quorum"));
            }
        }
        return stragglers;
    }

    /** Checks the file systems after the time limit has passed. Returns the violation, or null if there is none. */
    public static @Nullable InvariantViolation violation(FileSystemSimulation all) {
        List<String> stragglers = stragglers(all);
        return stragglers.isEmpty()
                ? null
                : new InvariantViolation(
                        "FilesRecovery",
                        "the file systems have not converged " + BOUND_MILLIS + " ms after the repair: "
                                + String.join("; ", stragglers));
    }
}
