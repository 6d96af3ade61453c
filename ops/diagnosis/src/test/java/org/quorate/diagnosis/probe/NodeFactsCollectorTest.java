package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PreflightFacts;

class NodeFactsCollectorTest {
    @Test
    void anImpatientCallerGetsUnknownsAndDoesNotSpoilTheResult(@TempDir Path node) {
        CompletableFuture<Map<String, Long>> pids = new CompletableFuture<>();
        NodeFactsCollector collector = new NodeFactsCollector(paths(node, pids::join));
        assertThat(collector
                        .gather(Duration.ofMinutes(1), Duration.ofMillis(50), false)
                        .unknown())
                .containsEntry(NodeFacts.PROGRAMS, NodeFacts.STARVED)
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
        NodeFactsCollector collector = new NodeFactsCollector(paths(node, Map::of), (_, _, isRoutine, _) -> {
            inspections.incrementAndGet();
            return Optional.of(isRoutine ? old : recent);
        });
        Duration ample = Duration.ofMinutes(1);

        assertThat(collector.gatherForMetrics().preflight()).isNull();
        assertThat(collector.gather(ample, ample, true).preflight()).isEqualTo(old);
        assertThat(collector.gather(ample, ample, false).preflight()).isEqualTo(recent);
        assertThat(inspections).hasValue(2);
    }

    private static NodePaths paths(Path node, Supplier<Map<String, Long>> pids) {
        return new NodePaths(
                node.resolve("corosync.conf"),
                node,
                node.resolve("config.db"),
                new NodePaths.LocalClusterNode("n1", node, node, pids));
    }
}
