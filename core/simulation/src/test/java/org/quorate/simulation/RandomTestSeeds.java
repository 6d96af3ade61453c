package org.quorate.simulation;

import java.util.stream.LongStream;

/** Provides new seeds for each test run. {@code -Dquorate.seed=N} selects just that seed, and {@code -Dquorate.from=N} the first one. */
public final class RandomTestSeeds {
    private RandomTestSeeds() {}

    public static LongStream of(int count) {
        Long given = Long.getLong("quorate.seed");
        long first = given != null ? given : Long.getLong("quorate.from", System.nanoTime());
        return LongStream.range(first, first + (given != null ? 1 : count));
    }
}
