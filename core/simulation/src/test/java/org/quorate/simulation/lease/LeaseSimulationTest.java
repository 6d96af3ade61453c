package org.quorate.simulation.lease;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.simulation.RandomTestSeeds;

/** Runs real guards under random faults. {@code -Dquorate.seed=N} repeats one run. */
class LeaseSimulationTest {
    @Test
    void someSeedsKeepTheInvariants() {
        search(100);
    }

    @Tag("soak")
    @Test
    void manySeedsKeepTheInvariants() {
        search(2000);
    }

    @Test
    void aSeedGivesTheSameRunAgain() {
        assertThat(LeaseRun.run(7)).isEqualTo(LeaseRun.run(7));
    }

    private static void search(int count) {
        long[] seeds = RandomTestSeeds.of(count).toArray();
        System.out.println("lease simulation: " + seeds.length + " seeds from " + seeds[0]);
        int takeovers = 0;
        for (long seed : seeds) {
            LeaseRun.Result result = LeaseRun.run(seed);
            assertThat(result.violation())
                    .as("-Dquorate.seed=%d%n%s", seed, result.history())
                    .isEmpty();
            takeovers += result.takeovers();
        }
        System.out.println("lease simulation: " + takeovers + " takeovers");
        assertThat(takeovers).as("runs without a takeover prove nothing").isGreaterThanOrEqualTo(seeds.length / 2);
    }
}
