package org.quorate.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.files.WriteAcknowledgement;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

/** Tests the file systems with sick disks, restarts in the wrong order, and power losses. */
class SickFileSystemTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String TWO_NODE = "nodes 2\nquorum two_node: 1\n";
    private static final String QDEVICE = """
            nodes 2
            quorum device.model: net
            quorum device.votes: 1
            quorum device.net.host: first
            quorum device.net.algorithm: ffsplit
            quorum device.sync_timeout: 3000
            quorum device.timeout: 2000
            """;

    /** Node 1 writes alone for a while, and is the last to start again. */
    private static final String WRONG_ORDER = """
            at 10s files 3 %1$s
            at 11s files 2 %1$s
            at 16s files 1 %1$s
            at 17s files 2 started
            at 17s files 3 started
            """;

    static Stream<Arguments> sickMembers() {
        return Stream.of(TWO_NODE, QDEVICE, "at 13s files 3 stopped\n", "at 13s leave 3\n")
                .flatMap(
                        cluster -> Stream.of("hanging", "frozen", "paused").map(fault -> Arguments.of(cluster, fault)));
    }

    @ParameterizedTest
    @MethodSource("sickMembers")
    void aHealthyNodeWritesBesideASickOne(String cluster, String fault) throws ScenarioSyntaxException {
        FileSystemSimulation files = run(cluster + "at 12s files 2 " + fault + "\nat 25s check quorate 1", 25);

        assertThat(nodesOf(files.acknowledgements(), 18, 20)).contains(1);
        assertThat(nodesOf(files.acknowledgements(), 23, 25)).contains(1);
        assertThat(files.evictions()).isEqualTo(fault.equals("hanging") ? 0 : 1);
        assertThat(files.conflictCopies()).isZero();
    }

    @Test
    void aWriteOutlastsAnEvictionWithTheTimeoutsOf32Nodes() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("totem token: 21850\nat 15s pause 3", 75);

        assertThat(files.acknowledgements()).anyMatch(write -> write.atNanos() - write.askedNanos() > 45 * SECOND);
    }

    @Test
    void aMemberWithASlowDiskStaysAndSyncs() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                at 8s files 2 slow
                at 10s files 2 stopped
                at 12s files 2 started
                at 16s kill 3
                """, 35);

        assertThat(files.evictions()).isZero();
        assertThat(nodesOf(files.syncs(), 20, 35)).containsExactly(1, 2);
    }

    @Test
    void fsyncWaitsWhileOnlyOneOfThreeDisksWorks() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("at 8s kill 3\nat 14s files 2 hanging", 25);

        assertThat(nodesOf(files.syncs(), 15, 25)).isEmpty();
        assertThat(files.syncs()).anyMatch(sync -> sync.askedNanos() < 22 * SECOND && sync.atNanos() >= 25 * SECOND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "killed"})
    void oldFilesWaitForTheNodeThatWroteLast(String end) throws ScenarioSyntaxException {
        FileSystemSimulation files = run(WRONG_ORDER.formatted(end) + """
                at 52s check silent 1 named on 2
                at 52s files 1 started
                """, 58);

        assertThat(nodesOf(files.acknowledgements(), 12, 52)).containsExactly(1);
        assertThat(nodesOf(files.acknowledgements(), 52, 58)).containsExactly(1, 2, 3);
        assertThat(files.conflictCopies()).isZero();
    }

    @Test
    void anOperatorCanEndTheWaitAndTheLosingFilesAreKept() throws ScenarioSyntaxException {
        FileSystemSimulation files = run(WRONG_ORDER.formatted("stopped") + "at 22s files 3 accept-stale", 26);

        assertThat(nodesOf(files.acknowledgements(), 17, 22)).isEmpty();
        assertThat(nodesOf(files.acknowledgements(), 22, 26)).containsExactly(2, 3);
        assertThat(files.conflictCopies()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "1, 3", "2, 3"})
    void anyMajorityWritesAfterAPowerLossOfAll(int first, int second) throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                at 15s kill 1
                at 15s kill 2
                at 15s kill 3
                at 16s start %d
                at 17s start %d
                """.formatted(first, second), 26);

        assertThat(nodesOf(files.syncs(), 0, 15)).containsExactly(1, 2, 3);
        assertThat(nodesOf(files.acknowledgements(), 16, 26)).containsExactly(first, second);
    }

    /** The disk of node 2 never records that node 1 has joined. */
    @ParameterizedTest
    @ValueSource(ints = {5, 7})
    void syncedWritesSurviveADiskThatShowsAMinority(int seed) throws ScenarioSyntaxException {
        FileSystemSimulation files = run(QDEVICE + """
                at 8s files 1 stopped
                at 12s files 2 hanging
                at 13s files 1 started
                at 23s kill 1
                at 23s kill 2
                at 24s start 2
                seed %d
                """.formatted(seed), 60);

        assertThat(files.syncs()).isNotEmpty();
    }

    /** Node 1 knows that it was the last one, but has lost what only node 2 has synced. */
    @ParameterizedTest
    @ValueSource(ints = {16, 30})
    void syncedWritesSurviveALogThatIsAheadOfItsTree(int seed) throws ScenarioSyntaxException {
        FileSystemSimulation files = run(QDEVICE + """
                at 8s files 1 hanging
                at 20s files 2 stopped
                at 22s kill 1
                at 22s kill 2
                at 24s start 1
                seed %d
                """.formatted(seed), 36);

        assertThat(files.syncs()).isNotEmpty();
    }

    /** The same holds with two_node while the peer's corosync runs and its pmxcfs is still starting. */
    @ParameterizedTest
    @ValueSource(ints = {17, 21})
    void twoNodeDoesNotExemptANodeWhosePeerIsInTheRing(int seed) throws ScenarioSyntaxException {
        FileSystemSimulation files = run(TWO_NODE + """
                at 8s files 1 hanging
                at 14s files 2 stopped
                at 18s kill 1
                at 19s start 1
                seed %d
                """.formatted(seed), 28);

        assertThat(nodesOf(files.acknowledgements(), 19, 28)).isEmpty();
    }

    /** Node 2 goes from one quorate ring straight to the next. */
    @ParameterizedTest
    @ValueSource(strings = {"at 6s files 3 stopped\n", TWO_NODE, QDEVICE})
    void aNodeWhoseCorosyncWasPausedWaitsForTheNodeThatWrote(String cluster) throws ScenarioSyntaxException {
        FileSystemSimulation files = run(cluster + """
                at 10s pause 2
                at 30s files 1 stopped
                at 31s resume 2
                at 39s check quorate 2
                """, 40);

        assertThat(nodesOf(files.syncs(), 11, 30)).containsExactly(1);
        assertThat(nodesOf(files.acknowledgements(), 31, 40)).isEmpty();
        assertThat(files.conflictCopies()).isZero();
    }

    /** The record of node 2 does not show that the vote of node 3 has kept node 1 quorate. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void syncedWritesSurviveAVoteThatCameLater(int seed) throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                at 8s files 3 stopped
                at 9s kill 3
                at 14s files 2 killed
                at 15s start 3
                at 15s files 3 stopped
                at 19s kill 2
                at 30s kill 1
                at 30s kill 3
                at 31s start 2
                at 31s start 3
                seed %d
                """.formatted(seed), 40);

        assertThat(files.syncs()).isNotEmpty();
    }

    /** Node 2 never learns that node 1 wrote with its vote, and later writes with node 3. */
    @Test
    void aLoneWriterThatStoppedCleanlyWaitsForTheNodeWhoseVoteItUsed() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                at 8s kill 3
                at 14s files 2 killed
                at 14200ms files 1 stopped
                at 14300ms kill 2
                at 15s leave 1
                at 18s start 2
                at 18s start 3
                at 26s leave 2
                at 26s files 3 stopped
                at 28s start 1
                at 28s files 1 started
                """, 34);

        assertThat(nodesOf(files.syncs(), 18, 26)).isNotEmpty();
        assertThat(nodesOf(files.acknowledgements(), 27, 34)).isEmpty();
    }

    /** The same happens while the corosync of node 1 is paused, so that its group sees no change. */
    @Test
    void aLoneWriterThatWasPausedWaitsForTheNodeWhoseVoteItUsed() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                at 8s kill 3
                at 14s files 2 killed
                at 16s pause 1
                at 16s kill 2
                at 18s start 2
                at 18s start 3
                at 26s leave 2
                at 26s files 3 stopped
                at 28s resume 1
                """, 45);

        assertThat(nodesOf(files.syncs(), 18, 26)).isNotEmpty();
        assertThat(nodesOf(files.acknowledgements(), 27, 45)).isEmpty();
    }

    @Test
    void oneOfTwoNodesNeedNotWaitForTheNodeWhoseVoteItUsed() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                nodes 2
                at 8s files 2 frozen
                at 14s partition 1 | 2
                at 18s heal
                """, 25);

        assertThat(nodesOf(files.acknowledgements(), 22, 25)).containsExactly(1);
    }

    /** Node 1 begins terms that the disk of node 2 never shows. Their numbers must not hide the term of nodes 2 and 3. */
    @ParameterizedTest
    @CsvSource({"2, at 14s files 2 frozen", "7, at 12s leave 1;at 13s start 1;at 17s leave 1;at 18s start 1"})
    void aMajorityAfterAPowerLossIsNewerThanTheTermsThatItHasForgotten(int seed, String moreTerms)
            throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                at 7s files 2 hanging
                at 8s kill 3
                %s
                at 22s kill 2
                at 22s leave 1
                at 23s files 2 sound
                at 24s start 2
                at 24s start 3
                at 30s files 3 stopped
                at 36s leave 2
                at 38s files 3 started
                at 38s start 1
                seed %d
                """.formatted(moreTerms.replace(';', '\n'), seed), 46);

        assertThat(nodesOf(files.syncs(), 31, 36)).containsExactly(2);
        assertThat(nodesOf(files.acknowledgements(), 38, 46)).isEmpty();
    }

    /** Node 2 does not know of the vote of node 3, and later writes with the nodes 3 and 4. */
    @Test
    void aQdeviceFailoverDoesNotCountOnANewVoterWithoutPmxcfs() throws ScenarioSyntaxException {
        FileSystemSimulation files = run(QDEVICE.replace("nodes 2", "nodes 4") + """
                at 8s kill 4
                at 12s kill 3
                at 22s crash 2
                at 30s start 3
                at 30s files 3 stopped
                at 41s check quorate 1
                at 42s leave 1
                at 46s start 2
                at 46s start 4
                at 46s files 3 started
                """, 55);

        assertThat(nodesOf(files.acknowledgements(), 23, 46)).isEmpty();
    }

    /** To the nodes 2 and 3, this can look like a power failure of all nodes. */
    @Test
    void fsyncWaitsIfAFailedDiskNeverShowedTheRemainingVoter() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                at 8s kill 3
                at 14s files 2 hanging
                at 15s start 3
                at 15s files 3 stopped
                at 19s kill 2
                at 28s leave 1
                at 30s files 2 sound
                at 30s start 2
                at 30s files 3 started
                """, 40);

        assertThat(nodesOf(files.acknowledgements(), 23, 28)).containsExactly(1);
        assertThat(nodesOf(files.syncs(), 15, 30)).isEmpty();
    }

    @Test
    void loweredVotesEndTheWaitOfANodeThatIsQuorateAlready() throws ScenarioSyntaxException {
        FileSystemSimulation files = run(TWO_NODE + """
                at 8s files 1 stopped
                at 9s kill 2
                at 14s files 1 started
                at 18s expect 1 on 1
                """, 30);

        assertThat(nodesOf(files.acknowledgements(), 9, 18)).isEmpty();
        assertThat(nodesOf(files.acknowledgements(), 18, 30)).containsExactly(1);
    }

    /** Node 2 leaves between its promise and the term's beginning, and node 3 has the longest unsynced tail. */
    @Test
    void syncedWritesSurviveARecoveryThatAMinorityCompletes() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                at 4s files 1 hanging
                at 4s files 2 hanging
                at 28s kill 1
                at 28s kill 2
                at 28s kill 3
                at 29s files 1 sound
                at 29s files 2 sound
                at 30s start 1
                at 30s start 2
                at 30s files 2 stopped
                at 32s files 1 slow
                at 32s files 2 started
                at 32300ms files 2 stopped
                at 33s files 1 sound
                at 37s start 3
                seed 13
                """, 41);

        assertThat(nodesOf(files.syncs(), 33, 37)).containsExactly(1);
    }

    @Test
    void aNodeThatIsTwoMinoritiesBehindKeepsNoCopy() throws ScenarioSyntaxException {
        FileSystemSimulation files = run("""
                nodes 5
                at 5s files 4 stopped
                at 5s files 5 stopped
                at 5s files 3 stopped
                at 9s files 2 stopped
                at 10s files 4 started
                at 10s files 5 started
                at 14s files 5 stopped
                """, 18);

        assertThat(files.conflictCopies()).isZero();
    }

    /** Runs a script with all invariants, and repairs the cluster at its end. */
    private static FileSystemSimulation run(String script, int seconds) throws ScenarioSyntaxException {
        ScenarioRun run = new ScenarioRun(ScenarioParser.parse("totem token: 1000\ntraffic none\nfiles 1\n" + script
                + "\nat %1$ds repair\nduration %1$ds".formatted(seconds)));
        run.run();
        return requireNonNull(run.files());
    }

    /** Returns the nodes on which a call has succeeded between two times, which are in seconds. */
    private static List<Integer> nodesOf(List<WriteAcknowledgement> calls, int from, int until) {
        return calls.stream()
                .filter(call -> call.atNanos() >= from * SECOND && call.atNanos() < until * SECOND)
                .map(WriteAcknowledgement::nodeId)
                .distinct()
                .sorted()
                .toList();
    }
}
