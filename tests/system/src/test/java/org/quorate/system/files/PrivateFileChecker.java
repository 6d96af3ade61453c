package org.quorate.system.files;

import static org.quorate.system.files.FileGuaranteeViolation.Kind.ACKNOWLEDGED_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.REFUSED_CALL_TOOK_EFFECT;
import static org.quorate.system.files.RecordedFileCall.Kind.CREATE;
import static org.quorate.system.files.RecordedFileCall.Kind.DELETE;
import static org.quorate.system.files.RecordedFileCall.Kind.FILL;
import static org.quorate.system.files.RecordedFileCall.Kind.RENAME;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks files that have a single user, by replaying the calls. The user abandons a file after a call that was not acknowledged, and never
 * uses a path twice, so the final tree shows whether that call took effect.
 */
final class PrivateFileChecker {
    private static final Set<RecordedFileCall.Kind> KINDS = Set.of(CREATE, FILL, RENAME, DELETE);

    private PrivateFileChecker() {}

    static void check(FilesHistory history, List<FileGuaranteeViolation> found) {
        Map<String, String> tree = history.tree();
        Map<String, String> expected = new HashMap<>();
        Map<String, List<RecordedFileCall>> calls = new TreeMap<>();
        for (RecordedFileCall call : history.attempts()) {
            if (!KINDS.contains(call.kind())) {
                continue;
            }
            calls.computeIfAbsent(call.target(), _ -> new ArrayList<>()).add(call);
            if (call.kind() == RENAME) {
                calls.computeIfAbsent(call.value(), _ -> new ArrayList<>()).add(call);
            }
            boolean isVisible = isVisible(call, tree);
            if (isVisible && call.outcome() == RecordedFileCall.Outcome.DENIED) {
                // A file that is gone after a refused deletion may as well have been lost. Both are violations.
                found.add(new FileGuaranteeViolation(
                        REFUSED_CALL_TOOK_EFFECT, "the final tree shows the effect of " + call));
            }
            if (isVisible || call.isAcknowledged()) {
                apply(call, expected);
            }
        }
        calls.forEach((path, onPath) -> {
            if (!Objects.equals(expected.get(path), tree.get(path))) {
                found.add(new FileGuaranteeViolation(
                        ACKNOWLEDGED_CHANGE_LOST,
                        path + " is " + describe(tree.get(path)) + " instead of " + describe(expected.get(path))
                                + " after " + onPath));
            }
        });
    }

    private static boolean isVisible(RecordedFileCall call, Map<String, String> tree) {
        return switch (call.kind()) {
            case RENAME -> tree.containsKey(call.value());
            case DELETE -> !tree.containsKey(call.target());
            default -> call.value().equals(tree.get(call.target()));
        };
    }

    private static void apply(RecordedFileCall call, Map<String, String> files) {
        switch (call.kind()) {
            case RENAME -> files.put(call.value(), files.remove(call.target()));
            case DELETE -> files.remove(call.target());
            default -> files.put(call.target(), call.value());
        }
    }

    private static String describe(@Nullable String content) {
        return content == null ? "absent" : RecordedFileCall.quote(content);
    }
}
