package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulation.FailingSeedSearch.RunKind;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.scenario.RandomWitnessScenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

/** Tests two nodes with file systems, their QDevices and one or two witnesses. */
class WitnessSimulationTest {
    private static final String TWO_NODES = """
            nodes 2
            quorum device.model: net
            quorum device.votes: 1
            quorum device.net.host: first
            quorum device.net.algorithm: ffsplit
            traffic none
            files 1
            """;

    private static final String MOVED_VOTE = """
            at 60s pause 1
            at 120s kill 2
            at 125s resume 1
            at 220s start 2
            duration 280s
            """;

    private static final String BLACKOUT = """
            at 60s kill 1
            at 60s kill 2
            at 60s qnetd 1 lost
            at 70s qnetd 1 started
            at 70s start 2
            duration 120s
            """;

    private static FileSystemSimulation run(String script) throws ScenarioSyntaxException {
        ScenarioRun run = new ScenarioRun(ScenarioParser.parse(TWO_NODES + script));
        long _ = run.run();
        return Objects.requireNonNull(run.files());
    }

    private static boolean hasWrittenAfter(FileSystemSimulation files, long seconds) {
        return files.acknowledgements().getLast().atNanos() > seconds * 1_000_000_000L;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "quorum device.net.second_host: second\nat 50s qnetd 2 lost\n",
                "at 55s qnetd 1 disk failing\n"
            })
    void aMovedVoteReplacesNothing(String variant) throws ScenarioSyntaxException {
        FileSystemSimulation files = run(variant + MOVED_VOTE);

        assertThat(files.hasWaitedForNewerFiles()).isTrue();
        assertThat(files.conflictCopies()).isZero();
    }

    @Test
    void withCorosyncsQnetdItDoes() throws ScenarioSyntaxException {
        assertThat(run("at 0s qnetd 1 disk unused\n" + MOVED_VOTE).conflictCopies())
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "quorum device.net.second_host: second\n", "at 20s qnetd 1 disk lost\n"})
    void afterABlackoutALoneNodeWrites(String variant) throws ScenarioSyntaxException {
        assertThat(hasWrittenAfter(run(variant + BLACKOUT), 100)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"at 0s qnetd 1 disk unused\n", "at 59s qnetd 1 disk lost\n", "at 59s qnetd 1 disk failing\n"})
    void withoutARecordItWaits(String variant) throws ScenarioSyntaxException {
        assertThat(hasWrittenAfter(run(variant + BLACKOUT), 61)).isFalse();
    }

    /** Node 2 has written alone, and its hanging disk forgets that node 1 has joined it. Node 1 has the longer unsynced tail. */
    @Test
    void whatANodeWritesAfterALoneBootSurvivesEvenIfItHasForgottenAJoin() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                links 1
                crypto none none
                totem token: 1000
                quorum device.timeout: 2000
                quorum device.sync_timeout: 3000
                seed 5504172927439091256
                duration 93142ms
                at 10564ms files 1 killed
                at 12212ms files 2 killed
                at 17858ms kill 2
                at 18268ms files 1 started
                at 26110ms start 2
                at 27248ms leave 2
                at 36124ms start 2
                at 36568ms files 2 killed
                at 43872ms kill 1
                at 43872ms kill 2
                at 45862ms start 2
                at 47044ms start 1
                at 50610ms leave 1
                at 52330ms start 1
                at 53920ms files 2 hanging
                at 63404ms files 1 stopped
                at 66568ms files 1 started
                at 66736ms kill 1
                at 66736ms kill 2
                at 68348ms start 2
                at 78198ms start 1
                at 86272ms partition 1 | 2
                at 93142ms repair
                """);

        assertThat(files.conflictCopies()).isOne();
    }

    /** Node 1 has the vote for a few seconds, and qnetd then forgets its term. The outcome must not depend on when the poll is due. */
    @ParameterizedTest
    @ValueSource(ints = {70, 72, 74, 76, 78})
    void aNodeWithoutTheVoteRemembersThatItsPeerWentOn(int split) throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                totem token: 1000
                quorum device.timeout: 2000
                quorum device.sync_timeout: 3000
                at %ds partition 1 | 2
                at %ds qnetd 1 disk lost
                at %2$ds kill 1
                at 110s repair
                duration 130s
                """.formatted(split, split + 7));

        assertThat(files.hasWaitedForNewerFiles()).isTrue();
        assertThat(files.conflictCopies()).isZero();
    }

    /** The same happens after a lone boot of node 1, whose files would then replace what node 2 has synced. */
    @Test
    void itAlsoRemembersThatItsPeerBootedAlone() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(855_007_585, RunKind.WITNESS);
    }

    @Test
    void theGuaranteesHoldUnderRandomFaults() throws InterruptedException {
        FailingSeedSearch.assertNewSeedsPass(30, RunKind.WITNESS);
    }

    @Test
    @Tag("soak")
    void theyHoldInManyRuns() throws InterruptedException {
        FailingSeedSearch.assertNewSeedsPass(1500, RunKind.WITNESS);
    }

    /** Node 2 leaves the group just before the ring, and node 1 loses qnetd in between. */
    @Test
    void aNodeDoesNotGoOnUnrecordedWithTheVoteOfAPeerThatShutsDown() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(79_000_160, RunKind.WITNESS);
    }

    /** Node 2 is evicted, and qnetd restarts unnoticed. Node 1 must still write within 3 s. */
    @ParameterizedTest
    @ValueSource(longs = {79_502_650, 79_504_305})
    void theWaitForALostQnetdIsShorterAfterAnEviction(long seed) throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(seed, RunKind.WITNESS);
    }

    /** Node 1 has booted, node 2 is evicted, and the second qnetd restarts unnoticed with an empty disk. */
    @Test
    void aBootedNodeMayWaitForALostQnetdAfterAnEviction() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(54_433_420, RunKind.WITNESS);
    }

    /** Node 1 is back in the ring before the slow second qnetd has answered node 2. */
    @Test
    void aNodeWhosePeerReturnsBeforeItsTermMayWaitForQnetd() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(79_501_208, RunKind.WITNESS);
    }

    /** Node 1 goes on while qnetd is down, node 2 then boots alone and syncs, and qnetd loses its disk before node 1 boots. */
    @Test
    void aNodeWithAnUnrecordedTermIsNotTheLastOneRunning() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(79_601_602, RunKind.WITNESS);
    }

    /** Node 1's hanging disk has forgotten the join of node 2, but has kept two changes that node 2 has lost. qnetd is no witness. */
    @Test
    void aForgottenJoinIsRecognizedAfterAnUnsyncedTail() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(896_854_163, RunKind.WITNESS);
    }

    /** corosync exits before pmxcfs has read of the loss of the QDevice's vote. */
    @ParameterizedTest
    @ValueSource(longs = {79_601_316, 79_700_755})
    void theExitOfCorosyncDoesNotHideTheLossOfQuorum(long seed) throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(seed, RunKind.WITNESS);
    }

    @Test
    void aScriptReadsBack() throws ScenarioSyntaxException {
        for (long seed = 0; seed < 50; seed++) {
            assertThat(ScenarioParser.parse(RandomWitnessScenario.of(seed).text()))
                    .isEqualTo(RandomWitnessScenario.of(seed));
        }
    }

    /** corosync is paused between the loss of the QDevice's vote and the moment at which pmxcfs reads of it. */
    @Test
    void aPausedCorosyncDoesNotHideTheLossOfQuorum() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(79_003_047, RunKind.WITNESS);
    }

    /** A paused node resumes after its peer has written and qnetd has lost its disk, and commits a change from before the pause. */
    @Test
    void aPendingChangeHasTheCauseOfTheGroupThatCommitsIt() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(79_004_048, RunKind.WITNESS);
    }

    /** Node 1 is paused while it installs the ring without node 2, and resumes after qnetd has given the vote away. */
    @Test
    void aRingThatIsInstalledAfterAPauseDoesNotCountAnExpiredVote() throws InterruptedException {
        FailingSeedSearch.assertSeedPasses(79_005_809, RunKind.WITNESS);
    }
}
