package org.quorate.simulation.files;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.files.TreeLineage.Point;

/**
 * What was acknowledged is kept (docs/operating/guarantees.md): at rest the tree has come about by every change that a caller was told to be done, and
 * files that one worker alone changes have the content that it gave them last. The only exception is that of {@link SingleHistory}.
 */
final class AcknowledgedWrites {
    private AcknowledgedWrites() {}

    /** What was found at rest; null if nothing. */
    static @Nullable InvariantViolation violation(FileSystems all) {
        FileSystemProcess any = all.machines().getFirst().process();
        if (any == null) {
            return null;
        }
        Point end = all.machines().getFirst().store().state();
        for (Acknowledgement write : all.acknowledgements()) {
            if (!end.comesFrom(write.point()) && !all.history().haveDiverged(end, write.point())) {
                return new InvariantViolation("AcknowledgedWrites", write + " is lost");
            }
        }
        return unknownContent(all, any.tree(), end);
    }

    private static @Nullable InvariantViolation unknownContent(FileSystems all, Tree tree, Point end) {
        for (KnownFile file : all.knownFiles()) {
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
                                + (entry == null ? "not there" : "there with " + entry.size() + " bytes")
                                + ", and its last change, "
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
