package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.quorate.simulation.FailingSeedSearch.RunKind;
import org.quorate.simulation.scenario.RandomFaultRunner;
import org.quorate.simulation.scenario.RandomQdeviceScenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

class RandomFaultsTest {
    private static final int FRESH_SEEDS = 80;

    /** Uses new seeds each time, and prints them. {@code -Dquorate.seed=N} runs just that seed. */
    @Test
    void promisesHoldUnderRandomFaultsAndTheRingIsWholeAgain() throws InterruptedException {
        FailingSeedSearch.assertNewSeedsPass(FRESH_SEEDS, RunKind.SHORT);
    }

    @Test
    void aSeedGivesTheSameRunAgain() {
        for (long seed = System.nanoTime(), last = seed + 3; seed < last; seed++) {
            assertThat(RandomFaultRunner.run(seed, 6)).as("seed %d", seed).isEqualTo(RandomFaultRunner.run(seed, 6));
        }
    }

    @Test
    @Tag("soak")
    void promisesHoldInManyRuns() throws InterruptedException {
        // Each part of a shard has its own seeds.
        FailingSeedSearch.assertNewSeedsPass(600 / ShardPart.PARTS, RunKind.SHORT);
        FailingSeedSearch.assertNewSeedsPass(300 / ShardPart.PARTS, RunKind.DEVICE);
    }

    /**
     * Runs under {@code ./check --seeds COUNT}, optionally with ten minutes of faults for each seed and on several
     * threads.
     */
    @Test
    @EnabledIfSystemProperty(named = "quorate.seeds", matches = "[0-9]+")
    void asManySeedsAsAskedFor() throws InterruptedException {
        RunKind runKind =
                RunKind.valueOf(System.getProperty("quorate.length", "short").toUpperCase(Locale.ROOT));

        FailingSeedSearch.Result result = FailingSeedSearch.ofSeeds(
                Long.getLong("quorate.from", 1),
                Long.getLong("quorate.seeds", 1),
                runKind,
                Integer.getInteger("quorate.threads", 1));

        System.out.println(result.summary());
        assertThat(result.failures()).isEmpty();
    }

    /** Nodes 1 and 2 won the tie while node 3, whose lease counted only a majority against it, still reported quorum. */
    @Test
    void aLeaseEndsBeforeTheOtherHalfWinsTheTie() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(12_585_030_764_935L, RunKind.SHORT);
    }

    /** Lost probes made a link's MTU invalid just as the network was repaired, and node 2 stayed out for 30 s more. */
    @Test
    void aLinkIsBackSoonAfterItsProbesWereLost() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(1_165_000_000_706L, RunKind.SHORT);
    }

    /** Node 2 restarted, and its link to node 1 came up before it had sent any ping to node 3, which then dropped its messages as duplicates. */
    @Test
    void aRestartIsNoticedAlthoughAnotherLinkComesUpFirst() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(8718, RunKind.DEVICE);
    }

    /** In two of these runs a restarted node does not count the QDevice yet; in the other a node waits for a commit token after the hold time. */
    @Test
    void runsAtTheEdgeOfTheSplitBrainBoundsPass() throws InterruptedException {
        for (long seed : new long[] {3665, 5258, 5572}) {
            FailingSeedSearch.assertSeedPasses(seed, RunKind.DEVICE);
        }
    }

    /**
     * Node 1 still reports its earlier ring, because it waits for its dead device. Node 2 correctly continues alone.
     */
    @Test
    void theWinnerIsNotBlamedForANodeThatWaitsForItsDevice() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(47_627_414_949_683L, RunKind.DEVICE);
    }

    @Test
    void aQuorumDeviceNeverMakesTwoPartitionsQuorate() throws InterruptedException {
        FailingSeedSearch.assertNewSeedsPass(FRESH_SEEDS, RunKind.DEVICE);
    }

    @Test
    void aScriptWithADeviceReadsBack() throws ScenarioSyntaxException {
        for (long seed = 0; seed < 50; seed++) {
            assertThat(ScenarioParser.parse(RandomQdeviceScenario.of(seed).text()))
                    .isEqualTo(RandomQdeviceScenario.of(seed));
        }
    }
}
