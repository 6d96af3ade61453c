package org.quorate.engine.recording;

import org.jspecify.annotations.Nullable;

/**
 * Remembers the first point at which a replay differs from the recorded node. Later differences follow from the first.
 */
final class ReplayDivergenceTracker {
    private @Nullable String first;

    void note(String what) {
        if (first == null) {
            first = what;
        }
    }

    @Nullable
    String first() {
        return first;
    }
}
