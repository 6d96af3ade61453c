package org.quorate.simulation.lease;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs real guards under random faults. {@code -Dquorate.seed=N} repeats one run. */
class LeaseSimulationTest {
    @Test
    void someSeedsKeepTheInvariants() {
        search(100);
    }

    @Tag("soak")
    @Test
    void manySeedsKeepTheInvariants() {
        search(10_000);
    }

    @Test
    void aSeedGivesTheSameRunAgain() {
        assertThat(LeaseRun.run(7)).isEqualTo(LeaseRun.run(7));
    }

    private static void search(int seeds) {
        Long given = Long.getLong("quorate.seed");
        long first = given != null ? given : System.nanoTime();
        int count = given != null ? 1 : seeds;
        System.out.println("lease simulation: " + count + " seeds from " + first);
        int takeovers = 0;
        for (long seed = first; seed < first + count; seed++) {
            LeaseRun.Result result = LeaseRun.run(seed);
            assertThat(result.violation())
                    .as("-Dquorate.seed=%d%n%s", seed, result.history())
                    .isEmpty();
            takeovers += result.takeovers();
        }
        System.out.println("lease simulation: " + takeovers + " takeovers");
        assertThat(takeovers).as("runs without a takeover prove nothing").isGreaterThanOrEqualTo(count / 2);
    }
}
