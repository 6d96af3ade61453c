package org.quorate.simulation.scenario;

import java.util.Locale;

/** Formats durations and probabilities in script syntax. */
final class ScenarioValueFormatter {
    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000_000_000;

    private ScenarioValueFormatter() {}

    /** Returns the shortest exact text for a duration, for example {@code 1500ms} or {@code 2s}. */
    static String duration(long nanos) {
        if (nanos % SECOND == 0) {
            return nanos / SECOND + "s";
        }
        if (nanos % MILLI == 0) {
            return nanos / MILLI + "ms";
        }
        return nanos % MICRO == 0 ? nanos / MICRO + "us" : nanos + "ns";
    }

    static String percent(double probability) {
        String text = String.format(Locale.ROOT, "%.4f", probability * 100);
        return text.replaceAll("\\.?0+$", "") + "%";
    }
}
