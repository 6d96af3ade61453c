package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.simulation.FailingSeedSearch.RunKind;
import org.quorate.simulation.scenario.RandomHaClusterScenario;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

final class RandomHaFaultsTest {
    /** Uses new seeds each time, and prints them. {@code -Dquorate.seed=N} runs just that seed. */
    @Test
    void noServiceRunsTwiceAndEachComesBack() throws InterruptedException {
        FailingSeedSearch.assertNewSeedsPass(8, RunKind.HA);
    }

    @Test
    @Tag("soak")
    void noServiceRunsTwiceAndEachComesBackInManyRuns() throws InterruptedException {
        FailingSeedSearch.assertNewSeedsPass(300, RunKind.HA);
    }

    @Test
    void theDefaultsDoNoMoreHarmThanProxmox() throws InterruptedException {
        FailingSeedSearch.assertNewSeedsPass(4, RunKind.DIFFERENTIAL);
    }

    @Test
    @Tag("soak")
    void theDefaultsDoNoMoreHarmThanProxmoxInManyRuns() throws InterruptedException {
        FailingSeedSearch.assertNewSeedsPass(120, RunKind.DIFFERENTIAL);
    }

    /** Node 1 never waits and writes alone. It must still tell the witness, which then holds node 2 back. */
    @Test
    void aNodeThatNeverWaitsTellsTheWitness() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(5_668_500_713_108L, RunKind.HA);
    }

    /** The first master dies before it has given its status a version, and then the network fails. */
    @Test
    void aPausedGuestResumesByAStatusWithoutAVersion() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(825_782_011, RunKind.HA);
    }

    @Test
    void threadsDoNotMakeARunDependOnChance() {
        Scenario scenario = RandomHaClusterScenario.of(1);

        assertThat(new ScenarioRun(scenario, new VirtualCoroutineThreads()).run())
                .isEqualTo(new ScenarioRun(scenario, new VirtualCoroutineThreads()).run());
    }

    @Test
    void aScriptWithHaReadsBack() throws ScenarioSyntaxException {
        for (long seed = 0; seed < 300; seed++) {
            assertThat(ScenarioParser.parse(RandomHaClusterScenario.of(seed).text()))
                    .isEqualTo(RandomHaClusterScenario.of(seed));
        }
    }

    /** A node boots while the lease port is closed, and its LRM used to notice the others' reports only a round later. */
    @Test
    void aNodeThatBootsWithoutHeartbeatsStartsItsGuestsInTime() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(83_567_891, RunKind.DIFFERENTIAL);
    }

    /** A running node was removed from the nodelist by hand, and its fence device switched it off without the usual delay. */
    @Test
    void aNodeThatIsRemovedByHandGetsTheFenceDelay() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(79_200_042, RunKind.DIFFERENTIAL);
    }
}
