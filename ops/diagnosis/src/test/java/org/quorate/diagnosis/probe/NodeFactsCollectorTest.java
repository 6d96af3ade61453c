package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.NodeFacts;

class NodeFactsCollectorTest {
    @Test
    void anImpatientCallerGetsUnknownsAndDoesNotSpoilTheResult(@TempDir Path node) {
        CompletableFuture<Map<String, Long>> pids = new CompletableFuture<>();
        NodeFactsCollector collector = new NodeFactsCollector(new NodePaths(
                node.resolve("corosync.conf"),
                node,
                node.resolve("config.db"),
                new NodePaths.LocalClusterNode("n1", node, node, pids::join)));
        assertThat(collector
                        .gather(Duration.ofMinutes(1), Duration.ofMillis(50))
                        .unknown())
                .containsEntry(NodeFacts.PROGRAMS, NodeFacts.STARVED)
                .containsKeys(NodeFacts.HISTORY, NodeFacts.HA_FILES, NodeFacts.PINGS);
        pids.complete(Map.of());
        assertThat(collector.gather(Duration.ofMinutes(1)).unknown()).isEmpty();
    }
}
