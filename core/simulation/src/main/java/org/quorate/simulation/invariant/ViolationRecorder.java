package org.quorate.simulation.invariant;

import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;

/** Holds the first violation of a run. Later ones are consequences of it. */
final class ViolationRecorder {
    private @Nullable InvariantViolation first;

    void add(InvariantViolation violation) {
        if (first == null) {
            first = violation;
        }
    }

    @Nullable
    InvariantViolation first() {
        return first;
    }
}
