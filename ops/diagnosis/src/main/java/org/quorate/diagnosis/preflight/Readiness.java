package org.quorate.diagnosis.preflight;

import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

/** Whether a failover would work, from the best answer to the worst. */
public enum Readiness {
    /** Every test that applies has passed. */
    READY,
    /** No test has failed, but one has no result. */
    UNKNOWN,
    AT_RISK;

    static Readiness of(Stream<Obstacle> obstacles) {
        return obstacles
                .map(each -> each.kind() == Obstacle.Kind.UNKNOWN ? UNKNOWN : AT_RISK)
                .max(Comparator.naturalOrder())
                .orElse(READY);
    }

    /** Returns {@code ready}, {@code unknown} or {@code at risk}. */
    public String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
