package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulation.FailingSeedSearch.RunKind;
import org.quorate.simulation.scenario.RandomHaScenario;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

final class RandomHaFaultsTest {
    /** Uses new seeds each time, and prints them. {@code -Dquorate.seed=N} runs just that seed. */
    @Test
    void noServiceRunsTwiceAndEachComesBack() throws InterruptedException {
        runSeeds(8);
    }

    @Test
    @Tag("soak")
    void noServiceRunsTwiceAndEachComesBackInManyRuns() throws InterruptedException {
        runSeeds(600);
    }

    private static void runSeeds(int count) throws InterruptedException {
        long[] seeds = RandomTestSeeds.of(count).toArray();

        FailingSeedSearch.Result result = FailingSeedSearch.ofSeeds(seeds[0], seeds.length, RunKind.HA, 1);

        System.out.println(result.summary());
        assertThat(result.failures()).isEmpty();
    }

    /**
     * In the first five, expected votes that were lowered by hand outlast their ring. In the next four, a clock by which
     * locks age is set back. Then a disarmed node shuts down while its guest runs, and a guest is added after its node has shut down.
     */
    @ParameterizedTest
    @ValueSource(longs = {1661, 2916, 4086, 5385, 9300, 3169, 3771, 7271, 7966, 7028, 964})
    @Tag("soak")
    void theCheckersDemandNoMoreThanIsGuaranteed(long seed) {
        ScenarioRun run = new ScenarioRun(RandomHaScenario.withoutGuards(seed), new VirtualCoroutineThreads());

        assertThatCode(run::run).doesNotThrowAnyException();
    }

    /** A node dies after a probe but before any master has placed its unit, and a node shuts down just after a guest has arrived. */
    @ParameterizedTest
    @ValueSource(longs = {4559, 5082})
    @Tag("soak")
    void aServiceWithoutAResultFromItsNodeMayWait(long seed) {
        assertThatCode(new ScenarioRun(RandomHaScenario.of(seed), new VirtualCoroutineThreads())::run)
                .doesNotThrowAnyException();
    }

    /** An LRM waited for an expiry that no majority could confirm, and a reboot with a lease waited for quorum. */
    @ParameterizedTest
    @ValueSource(longs = {7789, 9824})
    @Tag("soak")
    void noWaitIsEndless(long seed) {
        assertThatCode(new ScenarioRun(RandomHaScenario.of(seed), new VirtualCoroutineThreads())::run)
                .doesNotThrowAnyException();
    }

    @Test
    void threadsDoNotMakeARunDependOnChance() {
        Scenario scenario = RandomHaScenario.of(1);

        assertThat(new ScenarioRun(scenario, new VirtualCoroutineThreads()).run())
                .isEqualTo(new ScenarioRun(scenario, new VirtualCoroutineThreads()).run());
    }

    @Test
    void aScriptWithHaReadsBack() throws ScenarioSyntaxException {
        for (long seed = 0; seed < 300; seed++) {
            assertThat(ScenarioParser.parse(RandomHaScenario.of(seed).text())).isEqualTo(RandomHaScenario.of(seed));
        }
    }
}
