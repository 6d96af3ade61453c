package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replication.Mode;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.simulation.InvariantViolation;

/**
 * The tree is the same on every node (spec 60 §4): members of one group in one ring that are quorate, in step and have handled what
 * they were given have equal indexes when their trees have one version; at rest all trees are equal, their data too.
 *
 * <p>Members that go different ways may each deliver what the other lacks before they hear of it; so only those count that are in the
 * ring their engine is in. What members find that verify their trees counts, too.
 */
final class EqualTrees {
    private EqualTrees() {}

    /** What was found; null if nothing. */
    static @Nullable InvariantViolation violation(FileSystems all) {
        List<FileSystemProcess> comparable = new ArrayList<>();
        for (SimulatedFileSystem machine : all.machines()) {
            FileSystemProcess process = machine.process();
            if (process != null
                    && process.isUpToDate()
                    && process.mode() == Mode.SYNCED
                    && process.isQuorate()
                    && process.engineQuorum() != null) {
                comparable.add(process);
            }
        }
        for (int i = 1; i < comparable.size(); i++) {
            for (int j = 0; j < i; j++) {
                InvariantViolation found = difference(all, comparable.get(j), comparable.get(i));
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** Members compare their trees themselves, at one place in the order of messages. */
    static InvariantViolation checksumMismatch(int nodeId, String line) {
        return new InvariantViolation(
                "EqualTrees", "node " + nodeId + " verified its tree, and another's was different: " + line);
    }

    private static @Nullable InvariantViolation difference(FileSystems all, FileSystemProcess a, FileSystemProcess b) {
        if (a.tree().root().version() != b.tree().root().version()
                || !a.members().equals(b.members())
                || !all.areInOneRing(a, b)) {
            return null;
        }
        TreeIndex ofA = a.tree().index();
        TreeIndex ofB = b.tree().index();
        return ofA.equals(ofB) ? null : unequal(a, b);
    }

    private static InvariantViolation unequal(FileSystemProcess a, FileSystemProcess b) {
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

    /** After all has been repaired and everybody is in step. */
    static @Nullable InvariantViolation violationAtRest(FileSystems all) {
        FileSystemProcess first = null;
        for (SimulatedFileSystem machine : all.machines()) {
            FileSystemProcess process = machine.process();
            if (process == null) {
                continue;
            }
            first = first == null ? process : first;
            if (!process.tree().checksum().equals(first.tree().checksum())) {
                return process.tree().root().version() == first.tree().root().version()
                        ? unequal(first, process)
                        : new InvariantViolation(
                                "EqualTrees",
                                "at rest node " + first.nodeId() + " has version "
                                        + first.tree().root().version() + " of the tree, node " + process.nodeId()
                                        + " version " + process.tree().root().version());
            }
        }
        return null;
    }
}
