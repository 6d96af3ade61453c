package org.quorate.simulation.mutation;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The mutants that one run of {@code ./check} executes. Each costs seconds, because the whole product is loaded and compiled again for it. They
 * test the checkers and not the product, so each run takes another share of them, and the soak takes all.
 */
final class MutantSample {
    private static final int SHARES = 6;

    private MutantSample() {}

    /** Returns a random share, or everything if the system property {@code filter} has narrowed the list already. */
    static <T> Stream<T> of(Stream<T> mutants, String filter) {
        if (System.getProperty(filter) != null) {
            return mutants;
        }
        List<T> all = mutants.toList();
        int share = Math.floorMod(Long.getLong("quorate.seed", System.currentTimeMillis()), SHARES);
        System.out.println("mutants of seed " + share);
        return IntStream.range(0, all.size())
                .filter(index -> index % SHARES == share)
                .mapToObj(all::get);
    }
}
