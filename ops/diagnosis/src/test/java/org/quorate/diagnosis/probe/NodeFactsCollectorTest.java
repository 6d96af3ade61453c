package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.transport.RealClusterFactsCollector;

class NodeFactsCollectorTest {
    @Test
    void anImpatientCallerGetsUnknownsAndDoesNotSpoilTheResult(@TempDir Path node) {
        CompletableFuture<Map<String, Long>> pids = new CompletableFuture<>();
        NodeFactsCollector collector = new NodeFactsCollector(paths(node, pids::join));
        assertThat(collector
                        .gather(Duration.ofMinutes(1), Duration.ofMillis(50), false)
                        .unknown())
                .containsEntry(NodeFacts.PROGRAMS, UnknownReason.STARVED)
                .containsKeys(NodeFacts.HISTORY, NodeFacts.HA_FILES, NodeFacts.PINGS);
        pids.complete(Map.of());
        assertThat(collector.gather(Duration.ofMinutes(1)).unknown()).isEmpty();
    }

    @Test
    void aScrapeStartsNoPreflightAndARequestDoesNotGetThatOfARoutineCollection(@TempDir Path node) {
        PreflightFacts old =
                new PreflightFacts(List.of(), List.of(PreflightFacts.Service.withoutNeeds("vm:100")), List.of());
        PreflightFacts recent = new PreflightFacts(List.of(), List.of(), List.of());
        AtomicInteger inspections = new AtomicInteger();
        NodeFactsCollector collector = new NodeFactsCollector(
                paths(node, Map::of),
                (_, _, isRoutine, _) -> {
                    inspections.incrementAndGet();
                    return Optional.of(isRoutine ? old : recent);
                },
                System::nanoTime);
        Duration ample = Duration.ofMinutes(1);

        assertThat(collector.gatherForMetrics().preflight()).isNull();
        assertThat(collector.gather(ample, ample, true).preflight()).isEqualTo(old);
        assertThat(collector.gather(ample, ample, false).preflight()).isEqualTo(recent);
        assertThat(inspections).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource({
        "4, 120, false, 1",
        "20, 120, false, 2",
        "20, 120, true, 1",
        "90, 120, false, 1",
    })
    void aRequestSharesAnOldRunOnlyIfItHasNoTimeForANewOne(
            int ageSeconds, int limitSeconds, boolean isRoutine, int expectedRuns, @TempDir Path node)
            throws Exception {
        SlowNode slow = new SlowNode(node, Duration.ofSeconds(ageSeconds));
        FutureTask<NodeFacts> request = new FutureTask<>(
                () -> slow.collector.gather(Duration.ofMinutes(1), Duration.ofSeconds(limitSeconds), isRoutine));
        Thread caller = Thread.ofPlatform().start(request);
        while (caller.isAlive() && caller.getState() != Thread.State.TIMED_WAITING) {
            Thread.sleep(1);
        }
        slow.pids.complete(Map.of());

        assertThat(request.get().unknown()).isEmpty();
        assertThat(slow.runs).hasValue(expectedRuns);
    }

    @Test
    void aScrapeDoesNotWaitForAnOldRun(@TempDir Path node) {
        SlowNode slow = new SlowNode(node, Duration.ofSeconds(20));
        var _ = slow.pids.completeOnTimeout(Map.of(), 3, TimeUnit.SECONDS);

        assertThat(slow.collector.gatherForMetrics().unknown())
                .containsEntry(NodeFacts.PROGRAMS, UnknownReason.STARVED);

        slow.pids.complete(Map.of());
        assertThat(slow.collector.gather(Duration.ofMinutes(1)).unknown()).isEmpty();
    }

    @Test
    void theDoctorWaitsForARunThatOutlastsItsBudget(@TempDir Path node) {
        SlowNode slow = new SlowNode(node, Duration.ZERO);
        var _ = slow.pids.completeOnTimeout(Map.of(), 1500, TimeUnit.MILLISECONDS);

        ClusterFacts cluster = new RealClusterFactsCollector(slow.collector, RealClusterFactsCollector.Reach.THIS_NODE)
                .take(Duration.ofMillis(500), Patience.DEFAULT);

        assertThat(cluster.own().facts().unknown()).isEmpty();
    }

    /** A node with a run of a given age that still waits for the list of processes. */
    private static final class SlowNode {
        final CompletableFuture<Map<String, Long>> pids = new CompletableFuture<>();
        final AtomicInteger runs = new AtomicInteger();
        final NodeFactsCollector collector;

        SlowNode(Path node, Duration age) {
            AtomicLong nanos = new AtomicLong();
            NodePaths paths = paths(node, () -> {
                if (Thread.currentThread().getName().equals(NodeFacts.PROGRAMS)) {
                    runs.incrementAndGet();
                }
                return pids.join();
            });
            collector = new NodeFactsCollector(paths, (_, _, _, _) -> Optional.empty(), nanos::get);
            NodeFacts _ = collector.gather(Duration.ofMinutes(1), Duration.ofMillis(1), false);
            nanos.set(age.toNanos());
        }
    }

    private static NodePaths paths(Path node, Supplier<Map<String, Long>> pids) {
        return new NodePaths(
                node.resolve("corosync.conf"),
                node,
                node.resolve("config.db"),
                new NodePaths.LocalClusterNode("n1", node, node, pids));
    }
}
