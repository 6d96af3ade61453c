package org.quorate.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A measurement that {@code --rows} can select. It may produce several lines of the table. */
enum BenchMeasurement {
    START(BenchSuite.RING),
    IDLE(BenchSuite.RING),
    ROUND_TRIP(BenchSuite.RING),
    THROUGHPUT(BenchSuite.RING),
    MEMORY(BenchSuite.RING),
    CUT(BenchSuite.FAILURES),
    STOP(BenchSuite.FAILURES),
    KILL(BenchSuite.FAILURES),
    LOSS(BenchSuite.FAILURES),
    CABLE(BenchSuite.FAILURES),
    SILENCE(BenchSuite.FAILURES),
    OVERWRITE(BenchSuite.FILES),
    UPDATE(BenchSuite.FILES),
    NEW(BenchSuite.FILES),
    REPLACED(BenchSuite.FILES),
    WRITERS(BenchSuite.FILES),
    PIECES(BenchSuite.FILES),
    READ(BenchSuite.FILES),
    FRESH(BenchSuite.FILES),
    LOCK(BenchSuite.FILES),
    GUESTS(BenchSuite.FILES),
    LARGE(BenchSuite.FILES),
    MANY(BenchSuite.FILES);

    private final BenchSuite suite;

    BenchMeasurement(BenchSuite suite) {
        this.suite = suite;
    }

    static List<BenchMeasurement> of(BenchSuite suite) {
        return Stream.of(values())
                .filter(benchMeasurement -> benchMeasurement.suite == suite)
                .toList();
    }

    /** Returns the rows that a word of {@code --rows} stands for. */
    static List<BenchMeasurement> named(String word, BenchSuite suite) {
        if (suite == BenchSuite.FILES && word.equals("small")) {
            return List.of(NEW, REPLACED, WRITERS, READ);
        }
        List<BenchMeasurement> found = of(suite).stream()
                .filter(benchMeasurement -> benchMeasurement.word().equals(word))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("--rows: '" + word + "' is not one of "
                    + of(suite).stream().map(BenchMeasurement::word).collect(Collectors.joining(", ")));
        }
        return found;
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
