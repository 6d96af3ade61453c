package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** corosync-notifyd reports the same events whether it watches corosync or Quorate. */
class NotifydTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(30);

    @Test
    @Tag("soak")
    void theSameEventsAreTold() {
        List<String> real = events(REAL);
        List<String> ours = events(QUORATE);
        note("corosync-notifyd: " + real);
        assertThat(bySource(ours)).isEqualTo(bySource(real));
        assertThat(real)
                .anyMatch(line -> line.endsWith(" left"))
                .anyMatch(line -> line.endsWith(" joined"))
                .anyMatch(line -> line.endsWith("is now quorate"));
    }

    /** corosync-notifyd learns of quorum and of members on two connections, and polls the links, so only the order within a source is fixed. */
    private static Map<String, List<String>> bySource(List<String> events) {
        return events.stream().collect(Collectors.groupingBy(NotifydTest::source));
    }

    private static String source(String line) {
        if (line.contains("] link ")) {
            return "links";
        }
        return line.endsWith("is now quorate") || line.endsWith("has lost quorum") ? "quorum" : "members and clients";
    }

    /** Returns what corosync-notifyd reports on node 1 while the other nodes are killed and restarted. */
    private static List<String> events(NodeImplementation implementation) {
        try (Cluster cluster =
                Cluster.of("notifyd-" + implementation, RingSettings.quick(), implementation, REAL, REAL)) {
            cluster.form();
            ClusterNode node = cluster.node(1);
            Path output = node.directory().resolve("notifyd");
            try (ClientProcess _ = ClientProcess.start(
                    new ProcessBuilder(node.asLocalClient(List.of("corosync-notifyd", "-f", "-o", "-n")))
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile()))) {
                settle(output, "is now quorate");
                cluster.node(3).kill();
                cluster.awaitRing(CHANGE, 1, 2);
                settle(output, "link 0 to node 3 is now disconnected");
                cluster.node(2).kill();
                cluster.awaitRing(CHANGE, 1);
                Deadline.in(CHANGE).await("the loss of quorum", () -> !node.isQuorate());
                settle(output, "link 0 to node 2 is now disconnected");
                cluster.node(2).start();
                cluster.awaitRing(CHANGE, 1, 2);
                Deadline.in(CHANGE).await("quorum", node::isQuorate);
                settle(output, "link 0 to node 2 is now operational");
                cluster.node(3).start();
                cluster.awaitRingOfAll(CHANGE);
                settle(output, "link 0 to node 3 is now operational");
            }
            // The debug lines come from the library. The test queries a corosync node with corosync-quorumtool, whose
            // connections are reported too.
            return lines(output).stream()
                    .filter(line -> line.startsWith("[notice]") && !line.contains("corosync-quorum"))
                    .map(line -> line.replaceAll("0x[0-9a-f]+\\.\\d+\\.", "CONNECTION."))
                    .toList();
        }
    }

    /**
     * Waits until no line has arrived for two seconds, and then for a required line, however late corosync-notifyd
     * polls the links.
     */
    private static void settle(Path output, String end) {
        int before = -1;
        while (before != lines(output).size()) {
            before = lines(output).size();
            Deadline.seconds(2).elapse();
        }
        Deadline.in(CHANGE)
                .await(
                        "it says: " + end,
                        () -> lines(output).stream().anyMatch(line -> line.endsWith(end)),
                        () -> String.join("\n", lines(output)));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
