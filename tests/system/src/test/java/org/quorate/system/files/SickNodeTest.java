package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.system.Deadline;
import org.quorate.system.InteropTest;
import org.quorate.system.NodeImplementation;
import org.quorate.system.RingSettings;
import org.quorate.system.ShardPart;

/**
 * Node 2 has each {@link Sickness} in turn, in clusters where the healthy nodes are no majority without it. Nodes 1 and
 * 2 write twice a second. Node 1 must keep quorum and keep writing, and node 2 must return with the same files.
 * {@code -Dinterop.seconds=} sets the length of all faults.
 */
class SickNodeTest extends InteropTest {
    private static final int HEALTHY = 1;
    private static final int SICK = 2;
    private static final int THIRD = 3;

    private static final Duration LONGEST_WRITE = Duration.ofSeconds(3);
    private static final Duration LONGEST_WRITE_BESIDE_OTHER_TESTS = Duration.ofSeconds(6);

    /** By then a periodic sync has met the fault. */
    private static final Duration BEFORE_THIRD_NODE_GOES = Duration.ofSeconds(2);

    enum Scenario {
        QDEVICE(2, RingSettings.defaults().withQuorumDevice(10_000)),
        TWO_NODE(2, RingSettings.defaults().withQuorum("two_node", "1")),
        THIRD_PMXCFS_STOPS(3, RingSettings.defaults()),
        THIRD_NODE_LEAVES(3, RingSettings.defaults());

        private final int nodes;

        @SuppressWarnings("ImmutableEnumChecker") // Nothing changes its maps.
        private final RingSettings settings;

        Scenario(int nodes, RingSettings settings) {
            this.nodes = nodes;
            this.settings = settings;
        }
    }

    /** What the healthy node has experienced during one fault. */
    private record Impact(Sickness sickness, long longestWriteMillis, int writes, long failures, long quorumLosses) {
        boolean isWithin(Duration limit) {
            return longestWriteMillis <= limit.toMillis() && failures == 0 && quorumLosses == 0;
        }
    }

    @BeforeAll
    static void requireDevices() {
        requireLoopDisk();
    }

    static Stream<Scenario> scenarios() {
        return ShardPart.of(Stream.of(Scenario.values()));
    }

    /** Other tests run at the same time, so this only shows that writes do not wait for the end of the fault. */
    @Test
    void writesGoOnWhileADiskHangsAndANodeLeaves() throws IOException {
        try (FilesCluster cluster =
                new FilesCluster("sick-short", RingSettings.steady(), List.of(QUORATE, QUORATE, QUORATE))) {
            start(cluster);
            assertThat(measure(cluster, Scenario.THIRD_NODE_LEAVES, Sickness.HANGING_DISK, Duration.ofSeconds(10)))
                    .matches(impact -> impact.isWithin(LONGEST_WRITE_BESIDE_OTHER_TESTS));
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("scenarios")
    void onQuorate(Scenario scenario) throws IOException {
        assertThat(measureAll(scenario, QUORATE)).allMatch(impact -> impact.isWithin(LONGEST_WRITE));
    }

    /** corosync evicts no client, so writes wait for a stopped pmxcfs. One that is blocked leaves by itself. */
    @Tag("soak")
    @ParameterizedTest
    @MethodSource("scenarios")
    void onCorosync(Scenario scenario) throws IOException {
        assertThat(measureAll(scenario, REAL))
                .allMatch(impact -> impact.isWithin(
                        impact.sickness() == Sickness.STOPPED_PMXCFS
                                ? Duration.ofSeconds(30)
                                : LONGEST_WRITE_BESIDE_OTHER_TESTS));
    }

    private static List<Impact> measureAll(Scenario scenario, NodeImplementation daemon) throws IOException {
        List<Impact> impacts = new ArrayList<>();
        try (FilesCluster cluster = new FilesCluster(
                "sick-" + daemon + "-" + scenario, scenario.settings, Collections.nCopies(scenario.nodes, daemon))) {
            start(cluster);
            for (Sickness sickness : Sickness.values()) {
                long seconds = Long.getLong("interop.seconds", sickness == Sickness.HANGING_DISK ? 25 : 12);
                impacts.add(measure(cluster, scenario, sickness, Duration.ofSeconds(seconds)));
            }
        }
        return impacts;
    }

    private static void start(FilesCluster cluster) {
        cluster.ring().node(SICK).attachDisk();
        cluster.start();
    }

    private static Impact measure(FilesCluster cluster, Scenario scenario, Sickness sickness, Duration length)
            throws IOException {
        RoundPaths paths = new RoundPaths(List.of(Sickness.values()).indexOf(sickness));
        Files.createDirectories(cluster.mount(SICK).process().path(RoundPaths.LOCKS));
        Files.createDirectories(cluster.mount(SICK).process().path(paths.directory()));
        cluster.awaitRecovery();
        long earlierLosses = quorumLosses(cluster);
        try (var _ = new PeriodicWriter(cluster.mount(HEALTHY), paths);
                var _ = new PeriodicWriter(cluster.mount(SICK), paths)) {
            Deadline.seconds(1).elapse();
            sickness.during(cluster, SICK, () -> {
                Deadline end = Deadline.in(length);
                Deadline.in(BEFORE_THIRD_NODE_GOES).elapse();
                removeThirdNode(cluster, scenario);
                end.elapse();
            });
            // The return of the sick node must not hold up the healthy one either.
            cluster.await("the sick node to write again", cluster.mount(SICK).process()::isWritable);
        }
        List<RecordedFileCall> calls = cluster.mount(HEALTHY).takeAttempts();
        Impact impact = new Impact(
                sickness,
                calls.stream()
                        .mapToLong(call -> call.duration().toMillis())
                        .max()
                        .orElseThrow(),
                calls.size(),
                calls.stream().filter(call -> !call.isAcknowledged()).count(),
                quorumLosses(cluster) - earlierLosses);
        note(cluster.directory().getFileName() + ", " + length.toSeconds() + " s: " + impact);

        restoreThirdNode(cluster, scenario);
        cluster.awaitRecovery();
        calls.addAll(cluster.mount(SICK).takeAttempts());
        assertNothingIsLost(cluster, paths, calls);
        return impact;
    }

    private static void removeThirdNode(FilesCluster cluster, Scenario scenario) {
        if (cluster.ids().contains(THIRD)) {
            cluster.mount(THIRD).stop();
        }
        if (scenario == Scenario.THIRD_NODE_LEAVES) {
            cluster.ring().node(THIRD).shutDown();
        }
    }

    private static void restoreThirdNode(FilesCluster cluster, Scenario scenario) {
        if (scenario == Scenario.THIRD_NODE_LEAVES) {
            cluster.boot(THIRD);
        } else if (scenario == Scenario.THIRD_PMXCFS_STOPS) {
            cluster.mount(THIRD).start();
        }
    }

    private static long quorumLosses(FilesCluster cluster) {
        return cluster.ring()
                .node(HEALTHY)
                .log()
                .linesWith("non-primary component")
                .count();
    }

    private static void assertNothingIsLost(FilesCluster cluster, RoundPaths paths, List<RecordedFileCall> calls)
            throws IOException {
        var trees = cluster.trees(paths);
        assertThat(trees.values()).containsOnly(trees.firstEntry().getValue());
        assertThat(calls)
                .filteredOn(RecordedFileCall::isAcknowledged)
                .allMatch(call ->
                        call.value().equals(trees.firstEntry().getValue().get(call.target())));
        assertThat(cluster.nodesWithConflictCopies()).as(cluster::describe).isEmpty();
    }
}
