package org.quorate.system.files;

import static org.quorate.system.files.FileGuaranteeViolation.Kind.ACKNOWLEDGED_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.ACKNOWLEDGED_WITHOUT_QUORUM;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.TREES_DIFFER;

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
    static List<FileGuaranteeViolation> check(FilesHistory history) {
        List<FileGuaranteeViolation> found = new ArrayList<>();
        checkTreesAreEqual(history, found);
        history.attempts().forEach(recordedFileCall -> checkOutcome(recordedFileCall, history.isolations(), found));
        PrivateFileChecker.check(history, found);
        AppendedLinesChecker.check(history, found);
        RegisterChecker.check(history, found);
        LockChecker.check(history, found);
        ProgressChecker.check(history, found);
        return found;
    }

    private static void checkOutcome(
            RecordedFileCall recordedFileCall, List<Isolation> isolations, List<FileGuaranteeViolation> found) {
        if (recordedFileCall.outcome() == RecordedFileCall.Outcome.MISSING) {
            found.add(new FileGuaranteeViolation(
                    ACKNOWLEDGED_CHANGE_LOST, "the path had existed before " + recordedFileCall));
        }
        if (recordedFileCall.kind().isChange() && recordedFileCall.isAcknowledged()) {
            isolations.stream()
                    .filter(isolation -> isolation.contains(recordedFileCall))
                    .forEach(isolation -> found.add(new FileGuaranteeViolation(
                            ACKNOWLEDGED_WITHOUT_QUORUM, recordedFileCall + " while " + isolation)));
        }
    }

    private static void checkTreesAreEqual(FilesHistory history, List<FileGuaranteeViolation> found) {
        history.trees().forEach((node, tree) -> {
            if (!tree.equals(history.tree())) {
                found.add(new FileGuaranteeViolation(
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
