package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A node that joins with an older {@code config_version} than that of the ring exits (spec 50 §22.6), in any mix of
 * corosync and Quorate.
 */
class ConfigVersionTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(30);
    private static final RingSettings OLD = RingSettings.quick().with("config_version", "3");
    private static final RingSettings NEW = RingSettings.quick().with("config_version", "7");

    @Test
    void aJoiningNodeWithAnOlderVersionLeavesInOrder() {
        CompletableFuture<List<LogLine>> other = BackgroundTasks.get(() -> lastWords(QUORATE, REAL));
        List<LogLine> ours = lastWords(REAL, QUORATE);
        List<LogLine> real = other.join();
        assertThat(ours).isEqualTo(real);
        assertThat(real.getFirst().text())
                .isEqualTo("Received config version (7) is different than my config version (3)! Exiting");
    }

    /** Returns what the joining node logs from the moment it notices the mismatch. The node must exit with status 0. */
    private static List<LogLine> lastWords(NodeImplementation established, NodeImplementation joining) {
        try (Cluster cluster = Cluster.of("config-version-" + joining, NEW, established, joining)) {
            cluster.rewriteConfig(2, OLD);
            cluster.node(1).start();
            cluster.awaitRing(CHANGE, 1);
            ClusterNode late = cluster.node(2);
            late.start();
            assertThat(late.awaitEnd()).as("%s", late.log()).isZero();
            NodeLog log = cluster.node(1).log();
            // The members cannot be used here: the ring of two may never synchronize, and the ring before it had the
            // same members.
            Deadline.in(CHANGE)
                    .await(
                            "the ring without node 2",
                            () -> log.linesWith("Members left: 2").findAny().isPresent(),
                            log::toString);
            assertThat(log.linesWith("was formed. Members joined: 2"))
                    .as("%s", log)
                    .hasSize(1);
            assertThat(log.linesWith("was formed. Members left: 2"))
                    .as("%s", log)
                    .hasSize(1);
            assertThat(log.linesWith("Received config version")).isEmpty();
            return late.log().lines().stream()
                    .flatMap(line -> LogLine.parse(line, late.directory().toString()).stream())
                    .dropWhile(line -> !line.text().startsWith("Received config version"))
                    // corosync takes its links down one by one and logs each, so knet's lines are ignored.
                    .filter(line -> !line.subsystem().equals("KNET"))
                    .toList();
        }
    }
}
