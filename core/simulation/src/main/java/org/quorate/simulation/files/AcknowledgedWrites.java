package org.quorate.simulation.files;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/**
 * Checks that acknowledged writes are never lost (docs/internals/filesystem-guarantees.md#what-can-be-lost). When the cluster is idle, the tree
 * descends from every change that was acknowledged to a caller, and each file that only one worker changes has the
 * content that this worker wrote last. The only exceptions are those of {@link SingleHistory}.
 */
final class AcknowledgedWrites {
    private AcknowledgedWrites() {}

    /** Checks the idle cluster. Returns the violation, or null if there is none. */
    static @Nullable InvariantViolation violation(FileSystemSimulation all) {
        SimulatedPmxcfsProcess any = all.machines().getFirst().process();
        if (any == null) {
            return null;
        }
        TreeRevision end = all.machines().getFirst().store().state();
        for (WriteAcknowledgement write : all.acknowledgements()) {
            if (!end.comesFrom(write.point())
                    && !all.history().haveDiverged(end, write.point())
                    && !all.history().isErasedAfter(end, write.point())) {
                return new InvariantViolation("AcknowledgedWrites", write + " is lost");
            }
        }
        return unknownContent(all, any.tree(), end);
    }

    private static @Nullable InvariantViolation unknownContent(FileSystemSimulation all, Tree tree, TreeRevision end) {
        for (ExpectedFileState file : all.knownFiles()) {
            boolean isCertain = !file.isDoubtful()
                    && file.acknowledgements().stream().allMatch(write -> end.comesFrom(write.point()));
            Entry entry = tree.find(TreePath.of(file.path()));
            byte[] content = file.content();
            boolean isAsKnown =
                    content == null ? entry == null : entry != null && Arrays.equals(content, entry.content());
            if (isCertain && !isAsKnown) {
                return new InvariantViolation(
                        "AcknowledgedWrites",
                        file.path() + " is "
                                + (entry == null ? "missing" : "present with " + entry.size() + " bytes")
                                + ", but its last change, "
                                + (file.acknowledgements().isEmpty()
                                        ? "none"
                                        : file.acknowledgements().getLast())
                                + ", left it "
                                + (content == null ? "deleted" : "with " + content.length + " bytes"));
            }
        }
        return null;
    }
}
