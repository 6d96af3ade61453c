package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that the tree is the same on every node (spec 60 §4). Members of one group in one ring that are quorate, in
 * sync and have processed all their input have equal indexes if their trees have the same version. When the cluster is
 * idle, all trees are equal, including the file contents.
 *
 * <p>Members that are being partitioned may each deliver something that the other lacks before they notice the
 * partition. Only members that are in the same ring as their engine are therefore compared. A mismatch that the members
 * find when they verify their own trees is a violation too.
 */
final class EqualTrees {
    private EqualTrees() {}

    /** Returns the violation, or null if there is none. */
    static @Nullable InvariantViolation violation(FileSystemSimulation all) {
        List<SimulatedPmxcfsProcess> comparable = new ArrayList<>();
        for (SimulatedFileSystem machine : all.machines()) {
            SimulatedPmxcfsProcess process = machine.process();
            if (process != null
                    && process.isUpToDate()
                    && process.mode() == SyncMode.SYNCED
                    && process.isQuorate()
                    && process.synchronizedRing() != null) {
                comparable.add(process);
            }
        }
        // Equality is transitive, so it is enough to compare each tree with the first one that it must equal.
        List<SimulatedPmxcfsProcess> references = new ArrayList<>();
        for (SimulatedPmxcfsProcess process : comparable) {
            SimulatedPmxcfsProcess reference = references.stream()
                    .filter(each -> mustBeEqual(all, each, process))
                    .findFirst()
                    .orElse(null);
            if (reference == null) {
                references.add(process);
            } else if (!reference.tree().index().equals(process.tree().index())) {
                return unequal(reference, process);
            }
        }
        return null;
    }

    /**
     * Returns the violation for a mismatch that the members found themselves, by comparing their trees at one point in
     * the message order.
     */
    static InvariantViolation checksumMismatch(int nodeId, String line) {
        return new InvariantViolation(
                "EqualTrees",
                "node " + nodeId + " verified its tree and found that another node's tree differs: " + line);
    }

    private static boolean mustBeEqual(FileSystemSimulation all, SimulatedPmxcfsProcess a, SimulatedPmxcfsProcess b) {
        return a.tree().root().version() == b.tree().root().version()
                && a.members().equals(b.members())
                && all.areInOneRing(a, b);
    }

    private static InvariantViolation unequal(SimulatedPmxcfsProcess a, SimulatedPmxcfsProcess b) {
        return new InvariantViolation(
                "EqualTrees",
                "nodes " + a.nodeId() + " and " + b.nodeId() + " both have version "
                        + a.tree().root().version() + " of the tree, with the entries "
                        + a.tree().entries().stream()
                                .filter(entry -> !entry.equals(b.tree().byInode(entry.inode())))
                                .toList()
                        + " and "
                        + b.tree().entries().stream()
                                .filter(entry -> !entry.equals(a.tree().byInode(entry.inode())))
                                .toList());
    }

    /** Checks the trees after all faults have been repaired and all members are in sync. */
    static @Nullable InvariantViolation violationAtRest(FileSystemSimulation all) {
        SimulatedPmxcfsProcess first = null;
        for (SimulatedFileSystem machine : all.machines()) {
            SimulatedPmxcfsProcess process = machine.process();
            if (process == null) {
                continue;
            }
            first = first == null ? process : first;
            if (!process.tree().checksum().equals(first.tree().checksum())) {
                return process.tree().root().version() == first.tree().root().version()
                        ? unequal(first, process)
                        : new InvariantViolation(
                                "EqualTrees",
                                "in the idle cluster, node " + first.nodeId() + " has version "
                                        + first.tree().root().version() + " of the tree, node " + process.nodeId()
                                        + " version " + process.tree().root().version());
            }
        }
        return null;
    }
}
