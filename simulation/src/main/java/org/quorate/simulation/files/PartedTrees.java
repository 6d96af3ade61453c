package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replication.Mode;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.files.TreeLineage.Point;

/**
 * How an acknowledged write can be lost at all (docs/cluster-filesystem.md, "What can be lost"): only while no file system that has it is
 * there do others go on without it, and only a tree with at least as many changes takes the place of its own. So whoever acknowledges a
 * write has a tree that each member of his group in step has, too, or has gone through, or will come to; and in an exchange of states
 * nobody takes an older tree than his own.
 *
 * <p>As with {@link EqualTrees} only members count whose engines are in one ring, in which all have delivered the same.
 */
final class PartedTrees {
    private PartedTrees() {}

    /** What was found when a write was acknowledged; null if nothing. */
    static @Nullable InvariantViolation violation(FileSystems all, Acknowledgement write, FileSystemProcess process) {
        for (SimulatedFileSystem machine : all.machines()) {
            FileSystemProcess other = machine.process();
            Point state = machine.store().state();
            if (other != null
                    && other != process
                    && isTogether(all, process, other)
                    && !state.comesFrom(write.point())
                    && !write.point().comesFrom(state)
                    && !all.isTorn(process.nodeId())) {
                return new InvariantViolation(
                        "PartedTrees",
                        write + " was done on another tree than that of node " + other.nodeId()
                                + ", which is in the same group");
            }
        }
        return null;
    }

    private static boolean isTogether(FileSystems all, FileSystemProcess one, FileSystemProcess other) {
        return one.mode() == Mode.SYNCED
                && other.mode() == Mode.SYNCED
                && other.isUpToDate()
                && one.members().equals(other.members())
                && all.areInOneRing(one, other);
    }

    /** What was found when a node took over a leader's tree; null if nothing. */
    static @Nullable InvariantViolation violation(int nodeId, long ownVersion, long version) {
        return Long.compareUnsigned(version, ownVersion) >= 0
                ? null
                : new InvariantViolation(
                        "PartedTrees",
                        "node " + nodeId + " had version " + Long.toUnsignedString(ownVersion)
                                + " of the tree and took over version " + Long.toUnsignedString(version));
    }
}
