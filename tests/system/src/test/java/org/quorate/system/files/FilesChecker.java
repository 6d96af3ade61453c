package org.quorate.system.files;

import static org.quorate.system.files.Violation.Kind.ACKNOWLEDGED_CHANGE_LOST;
import static org.quorate.system.files.Violation.Kind.ACKNOWLEDGED_WITHOUT_QUORUM;
import static org.quorate.system.files.Violation.Kind.TREES_DIFFER;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.system.files.FilesHistory.Isolation;

/**
 * Checks a history against the guarantees of the cluster file system. It shares no code with the file system and excuses nothing: the
 * tests avoid the situations in which the manual allows a loss.
 */
final class FilesChecker {
    private FilesChecker() {}

    /** Returns all violations, or an empty list. */
    static List<Violation> check(FilesHistory history) {
        List<Violation> found = new ArrayList<>();
        checkTreesAreEqual(history, found);
        history.attempts().forEach(attempt -> checkOutcome(attempt, history.isolations(), found));
        PrivateFileChecker.check(history, found);
        LineChecker.check(history, found);
        RegisterChecker.check(history, found);
        LockChecker.check(history, found);
        return found;
    }

    private static void checkOutcome(Attempt attempt, List<Isolation> isolations, List<Violation> found) {
        if (attempt.outcome() == Attempt.Outcome.MISSING) {
            found.add(new Violation(ACKNOWLEDGED_CHANGE_LOST, "the path had existed before " + attempt));
        }
        if (attempt.kind().isChange() && attempt.isAcknowledged()) {
            isolations.stream()
                    .filter(isolation -> isolation.contains(attempt))
                    .forEach(isolation ->
                            found.add(new Violation(ACKNOWLEDGED_WITHOUT_QUORUM, attempt + " while " + isolation)));
        }
    }

    private static void checkTreesAreEqual(FilesHistory history, List<Violation> found) {
        history.trees().forEach((node, tree) -> {
            if (!tree.equals(history.tree())) {
                found.add(new Violation(
                        TREES_DIFFER,
                        "node " + node + " differs from node " + history.trees().firstKey() + ": "
                                + difference(history.tree(), tree)));
            }
        });
    }

    /** Names the paths in which a tree differs from the expected one. */
    static String difference(Map<String, String> expected, Map<String, String> actual) {
        List<String> paths = new ArrayList<>();
        expected.forEach((path, content) -> {
            if (!content.equals(actual.get(path))) {
                paths.add(path + (actual.containsKey(path) ? " (other content)" : " (missing)"));
            }
        });
        actual.keySet().stream()
                .filter(path -> !expected.containsKey(path))
                .map(path -> path + " (extra)")
                .forEach(paths::add);
        return String.join(", ", paths);
    }
}
