package org.quorate.system.files;

import static org.quorate.system.files.FileGuaranteeViolation.Kind.ACKNOWLEDGED_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.LOCK_HELD_TWICE;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.REFUSED_CALL_TOOK_EFFECT;
import static org.quorate.system.files.RecordedFileCall.Kind.LOCK;
import static org.quorate.system.files.RecordedFileCall.Kind.UNLOCK;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks locks. A caller holds a lock from the return of its mkdir until it begins an rmdir that is not refused. Locks do not expire here,
 * because no caller asks for that.
 */
final class LockChecker {
    private LockChecker() {}

    static void check(FilesHistory history, List<FileGuaranteeViolation> found) {
        history.byTarget(LOCK, UNLOCK)
                .forEach((path, calls) -> check(calls, history.tree().containsKey(path), found));
    }

    private static void check(List<RecordedFileCall> calls, boolean existsAtEnd, List<FileGuaranteeViolation> found) {
        Map<String, RecordedFileCall> releases = new HashMap<>();
        calls.stream()
                .filter(call -> call.kind() == UNLOCK && call.mayTakeEffect())
                .forEach(call -> releases.putIfAbsent(call.value(), call));
        List<RecordedFileCall> grants = calls.stream()
                .filter(call -> call.kind() == LOCK && call.isAcknowledged())
                .sorted(Comparator.comparingLong(RecordedFileCall::endNanos))
                .toList();
        for (int i = 0; i < grants.size(); i++) {
            RecordedFileCall grant = grants.get(i);
            RecordedFileCall release = releases.get(grant.value());
            if (i + 1 < grants.size() && (release == null || grants.get(i + 1).precedes(release))) {
                found.add(new FileGuaranteeViolation(LOCK_HELD_TWICE, grants.get(i + 1) + " while held by " + grant));
            }
            if (release == null && !existsAtEnd) {
                found.add(new FileGuaranteeViolation(ACKNOWLEDGED_CHANGE_LOST, "never released, but gone: " + grant));
            }
        }
        boolean mayExist = calls.stream()
                .filter(call -> call.kind() == LOCK && call.mayTakeEffect())
                .map(call -> releases.get(call.value()))
                .anyMatch(release -> release == null || !release.isAcknowledged());
        if (existsAtEnd && !mayExist) {
            found.add(new FileGuaranteeViolation(
                    grants.isEmpty() ? REFUSED_CALL_TOOK_EFFECT : ACKNOWLEDGED_CHANGE_LOST,
                    "the lock exists although every call was refused or released; the last was " + calls.getLast()));
        }
    }
}
