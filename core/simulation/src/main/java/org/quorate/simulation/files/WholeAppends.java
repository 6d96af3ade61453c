package org.quorate.simulation.files;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/**
 * Checks that appends are atomic (docs/reference/guarantees.md). All workers append lines to one file. Whenever an
 * append is acknowledged, and when the cluster is idle, the file consists of whole lines without duplicates. It also
 * contains every line that was acknowledged in the ancestry of this state of the tree, and none that was refused.
 */
final class WholeAppends {
    static final TreePath FILE = TreePath.of("files/appended");

    private record Appended(String line, WriteAcknowledgement acknowledgement) {}

    private final Set<String> sent = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private final List<Appended> acknowledged = new ArrayList<>();

    /** Registers a line that no other worker uses, and returns the bytes to append. */
    byte[] send(String line) {
        sent.add(line);
        return (line + '\n').getBytes(US_ASCII);
    }

    /** Records that the append of a line has failed with an error which promises that it has no effect. */
    void refused(String line) {
        refused.add(line);
    }

    /** Records an acknowledgement and checks the tree of the process that gave it. Returns null if nothing is wrong. */
    @Nullable
    InvariantViolation acknowledged(String line, WriteAcknowledgement acknowledgement, Tree tree) {
        acknowledged.add(new Appended(line, acknowledgement));
        return violation(tree, acknowledgement.point());
    }

    @Nullable
    InvariantViolation violation(Tree tree, TreeRevision state) {
        Entry file = tree.find(FILE);
        Set<String> present = new HashSet<>();
        for (String line : new String(file == null ? new byte[0] : file.content(), US_ASCII)
                .lines()
                .toList()) {
            if (refused.contains(line)) {
                return new InvariantViolation("WholeAppends", "the line '" + line + "' was refused, but is there");
            }
            if (!sent.contains(line) || !present.add(line)) {
                return new InvariantViolation("WholeAppends", "the line '" + line + "' is torn or duplicated");
            }
        }
        for (Appended each : acknowledged) {
            if (!present.contains(each.line())
                    && state.comesFrom(each.acknowledgement().point())) {
                return new InvariantViolation("WholeAppends", each.acknowledgement() + " was overwritten");
            }
        }
        return null;
    }
}
