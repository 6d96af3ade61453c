package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * {@code corosync-cfgtool -H} asks the clients that track shutdown requests (spec 30 §6.5). corosync and Quorate ask,
 * count and answer alike.
 */
class ShutdownTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(30);

    @Test
    void bothKindsNegotiateAlike() {
        CompletableFuture<List<String>> other = BackgroundTasks.get(() -> tell(REAL));
        List<String> ours = tell(QUORATE);
        List<String> real = other.join();
        assertThat(ours).containsExactlyElementsOf(real);
        assertThat(real).contains("busy: exit 0, Shutting down corosync\nCould not shutdown (error = 10)\n");
        note("shutdown: " + real.size() + " answers alike");
    }

    private static List<String> tell(NodeImplementation implementation) {
        try (Cluster cluster = Cluster.of("shutdown-" + implementation, RingSettings.quick(), implementation)) {
            ShutdownScenario shutdownScenario = new ShutdownScenario(cluster, cluster.node(1), new ArrayList<>());
            shutdownScenario.start();
            shutdownScenario.refused();
            shutdownScenario.anotherRequestIsPending();
            shutdownScenario.start();
            shutdownScenario.forced();
            shutdownScenario.start();
            shutdownScenario.agreed();
            return shutdownScenario.told;
        }
    }

    /** Runs the shutdown cases on one node, and records the outputs in order. */
    private record ShutdownScenario(Cluster cluster, ClusterNode node, List<String> told) {
        void start() {
            node.start();
            cluster.awaitRing(CHANGE, 1);
            Deadline.in(CHANGE)
                    .await(
                            "clients may connect",
                            () -> node.run("corosync-cfgtool", "-s").succeeded());
        }

        /** One objection blocks the shutdown, and so does a client that does not answer. */
        void refused() {
            try (ShutdownTracker no = new ShutdownTracker(node, "no")) {
                told.add("busy: " + shutDown());
                try (ShutdownTracker yes = new ShutdownTracker(node, "yes")) {
                    told.add("yes and no: " + shutDown());
                    told.add("yes was asked: " + yes.linesAfter(1));
                }
                told.add("no was asked: " + no.linesAfter(2));
            }
            setTimeout("500");
            try (ShutdownTracker silent = new ShutdownTracker(node, "nothing");
                    ShutdownTracker yes = new ShutdownTracker(node, "yes")) {
                told.add("silent: " + shutDown());
                told.add("silent was asked: " + silent.linesAfter(1));
                told.add("yes was asked: " + yes.linesAfter(1));
            }
            told.add("runs: " + node.isRunning());
        }

        /** A second request is refused at once. A client that disconnects no longer objects. */
        void anotherRequestIsPending() {
            setTimeout("60000");
            CompletableFuture<String> first;
            try (ShutdownTracker silent = new ShutdownTracker(node, "nothing")) {
                first = BackgroundTasks.get(this::shutDown);
                silent.awaitLine("asked");
                told.add("second: " + shutDown());
                told.add("runs: " + node.isRunning());
            }
            told.add("first: " + first.join());
            told.add("ended with " + node.awaitEnd());
        }

        void forced() {
            try (ShutdownTracker no = new ShutdownTracker(node, "no")) {
                told.add("forced: " + shutDown("--force"));
                told.add("ended with " + node.awaitEnd());
                no.awaitLine("the node is gone");
                told.add("no was asked: " + no.lines());
            }
        }

        void agreed() {
            try (ShutdownTracker yes = new ShutdownTracker(node, "yes");
                    ShutdownTracker too = new ShutdownTracker(node, "yes")) {
                told.add("agreed: " + shutDown());
                told.add("ended with " + node.awaitEnd());
                for (ShutdownTracker tracker : List.of(yes, too)) {
                    tracker.awaitLine("the node is gone");
                    told.add("yes was asked: " + tracker.lines());
                }
            }
        }

        private void setTimeout(String millis) {
            told.add("timeout: " + text(node.run("corosync-cmapctl", "-s", "cfg.shutdown_timeout", "u32", millis)));
        }

        private String shutDown(String... options) {
            List<String> words = new ArrayList<>(List.of("corosync-cfgtool", "-H"));
            words.addAll(List.of(options));
            return text(node.run(words.toArray(String[]::new)));
        }

        private static String text(ExternalCommand.Outcome outcome) {
            return "exit " + outcome.exit() + ", " + outcome.stdout() + outcome.stderr();
        }
    }
}
