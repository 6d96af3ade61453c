package org.quorate.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A measurement that {@code --rows} can select. It may produce several lines of the table. */
enum Row {
    START(Suite.RING),
    IDLE(Suite.RING),
    ROUND_TRIP(Suite.RING),
    THROUGHPUT(Suite.RING),
    MEMORY(Suite.RING),
    CUT(Suite.FAILURES),
    STOP(Suite.FAILURES),
    KILL(Suite.FAILURES),
    LOSS(Suite.FAILURES),
    CABLE(Suite.FAILURES),
    SILENCE(Suite.FAILURES),
    NEW(Suite.FILES),
    REPLACED(Suite.FILES),
    WRITERS(Suite.FILES),
    PIECES(Suite.FILES),
    READ(Suite.FILES),
    LARGE(Suite.FILES);

    private final Suite suite;

    Row(Suite suite) {
        this.suite = suite;
    }

    static List<Row> of(Suite suite) {
        return Stream.of(values()).filter(row -> row.suite == suite).toList();
    }

    /** Returns the rows that a word of {@code --rows} stands for. */
    static List<Row> named(String word, Suite suite) {
        if (suite == Suite.FILES && word.equals("small")) {
            return List.of(NEW, REPLACED, WRITERS, READ);
        }
        List<Row> found =
                of(suite).stream().filter(row -> row.word().equals(word)).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("--rows: '" + word + "' is not one of "
                    + of(suite).stream().map(Row::word).collect(Collectors.joining(", ")));
        }
        return found;
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
