package org.quorate.simulation;

import java.util.stream.LongStream;

/** Provides new seeds for each test run. {@code -Dquorate.seed=N} selects just that seed. */
final class RandomTestSeeds {
    private RandomTestSeeds() {}

    static LongStream of(int count) {
        Long given = Long.getLong("quorate.seed");
        long first = given != null ? given : System.nanoTime();
        return LongStream.range(first, first + (given != null ? 1 : count));
    }
}
