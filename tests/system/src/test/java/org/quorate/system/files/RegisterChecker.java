package org.quorate.system.files;

import static org.quorate.system.files.FileGuaranteeViolation.Kind.ACKNOWLEDGED_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.READ_WENT_BACK;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.REFUSED_CALL_TOOK_EFFECT;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.SEEN_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.TORN_CONTENT;
import static org.quorate.system.files.RecordedFileCall.Kind.READ_REGISTER;
import static org.quorate.system.files.RecordedFileCall.Kind.REPLACE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a register: a file whose whole content callers replace with unique values. A value is older than another if it had been
 * acknowledged or read anywhere before the other's call began, or if a node showed it before the other.
 */
final class RegisterChecker {
    private final List<FileGuaranteeViolation> found;
    private final Map<String, RecordedFileCall> writes = new HashMap<>();
    /** The reads and acknowledged writes. Each proves that its node had the value at some moment of the call. */
    private final List<RecordedFileCall> observations = new ArrayList<>();
    /** For each value, the time by which it had certainly taken effect. */
    private final Map<String, Long> effectiveNanos = new HashMap<>();

    private RegisterChecker(List<FileGuaranteeViolation> found) {
        this.found = found;
    }

    static void check(FilesHistory history, List<FileGuaranteeViolation> found) {
        history.byTarget(REPLACE, READ_REGISTER).forEach((path, calls) -> {
            RegisterChecker register = new RegisterChecker(found);
            register.collect(path, calls);
            register.checkReads();
            register.checkFinalValue(path, history.tree().getOrDefault(path, "(absent)"));
        });
    }

    private void collect(String path, List<RecordedFileCall> calls) {
        String initial = FilesHistory.INITIAL_VALUE;
        writes.put(
                initial, new RecordedFileCall(REPLACE, 0, path, initial, 0, 0, RecordedFileCall.Outcome.ACKNOWLEDGED));
        effectiveNanos.put(initial, 0L);
        calls.stream().filter(call -> call.kind() == REPLACE).forEach(call -> writes.put(call.value(), call));
        for (RecordedFileCall call : calls) {
            if (call.isAcknowledged() && wasWritten(call.value(), call.toString())) {
                observations.add(call);
                effectiveNanos.merge(call.value(), call.endNanos(), Math::min);
            }
        }
    }

    private boolean wasWritten(String value, String where) {
        RecordedFileCall write = writes.get(value);
        if (write == null) {
            found.add(new FileGuaranteeViolation(TORN_CONTENT, "nobody wrote " + where));
        } else if (!write.mayTakeEffect()) {
            found.add(new FileGuaranteeViolation(REFUSED_CALL_TOOK_EFFECT, write + " shows in " + where));
        }
        return write != null;
    }

    private boolean isOlder(String value, String other) {
        RecordedFileCall write = writes.get(other);
        return write != null && effectiveNanos.getOrDefault(value, Long.MAX_VALUE) < write.beginNanos();
    }

    /**
     * Returns whether the observation's node had shown the value before, and so had replaced it with the observed one.
     */
    private boolean hasReplaced(RecordedFileCall observation, String value) {
        return !observation.value().equals(value)
                && (isOlder(value, observation.value())
                        || observations.stream()
                                .anyMatch(earlier -> earlier.node() == observation.node()
                                        && earlier.precedes(observation)
                                        && earlier.value().equals(value)));
    }

    private void checkReads() {
        for (RecordedFileCall read : observations) {
            if (read.kind() == READ_REGISTER) {
                // Only the first observation of the value on this node matters, which keeps the check quadratic.
                long shownNanos = observations.stream()
                        .filter(other ->
                                other.node() == read.node() && other.value().equals(read.value()))
                        .mapToLong(RecordedFileCall::endNanos)
                        .min()
                        .orElseThrow();
                observations.stream()
                        .filter(earlier -> earlier.node() == read.node() && earlier.precedes(read))
                        .filter(earlier -> !earlier.value().equals(read.value()))
                        .filter(earlier -> shownNanos < earlier.beginNanos() || isOlder(read.value(), earlier.value()))
                        .findFirst()
                        .ifPresent(earlier ->
                                found.add(new FileGuaranteeViolation(READ_WENT_BACK, read + " after " + earlier)));
            }
        }
    }

    private void checkFinalValue(String path, String value) {
        String state = "the final value " + RecordedFileCall.quote(value) + " of " + path;
        if (wasWritten(value, state)) {
            observations.stream()
                    .filter(observation -> hasReplaced(observation, value))
                    .findFirst()
                    .ifPresent(newer -> found.add(new FileGuaranteeViolation(
                            newer.kind() == REPLACE ? ACKNOWLEDGED_CHANGE_LOST : SEEN_CHANGE_LOST,
                            state + " is older than " + newer)));
        }
    }
}
