package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Many Quorate nodes on one machine stay in one ring at default timeouts, use few resources, and cause no findings of
 * the doctor.
 */
class ManyNodesTest extends InteropTest {
    private static final double RESIDENT_LIMIT_MEBIBYTES = 175;
    private static final int FLOOD_MILLIS = 6000;
    /**
     * These findings are allowed: this ring is unencrypted, and the host may really have a slow disk, a power-saving
     * governor, stalls or overloaded CPUs.
     */
    private static final String NOT_OF_THE_RING = "QR-(CONF-013|DISK-...|NODE-0(06|09|14))";

    @Test
    void eightNodesStayOneRing() {
        watch("eight-nodes", 8, Duration.ofSeconds(20));
    }

    @Test
    @Tag("soak")
    void sixteenNodesStayOneRing() {
        watch("sixteen-nodes", 16, Duration.ofMinutes(2));
    }

    private static void watch(String name, int count, Duration time) {
        NodeImplementation[] kinds =
                Collections.nCopies(count, NodeImplementation.QUORATE).toArray(NodeImplementation[]::new);
        try (Cluster cluster = Cluster.of(name, RingSettings.defaults(), kinds)) {
            long started = System.nanoTime();
            cluster.startAll();
            LoggedMembership ring = cluster.awaitRingOfAll(Duration.ofSeconds(90));
            long formed = (System.nanoTime() - started) / 1_000_000;
            double cpuBefore = cpuSeconds(cluster);
            Deadline.in(time).elapse();
            double share = (cpuSeconds(cluster) - cpuBefore) / count / time.toSeconds() * 100;
            double resident = cluster.nodes().stream()
                    .mapToDouble(ClusterNode::residentMebibytes)
                    .max()
                    .orElse(0);
            note("%d nodes: ring after %d ms, idle CPU %.2f %% of a core a node, at most %.0f MiB resident"
                    .formatted(count, formed, share, resident));
            assertNoFinding(cluster.node(1));
            CpgClient sender = cluster.joinGroupByLibcpg("load", 1, count).getFirst();
            sender.flood(FLOOD_MILLIS, 1400);
            assertNoFinding(doctor(cluster.node(2)));
            for (ClusterNode node : cluster.nodes()) {
                List<LoggedMembership> later = MembershipAssertions.after(node, ring);
                assertThat(later).as("memberships of %s", node).isEmpty();
            }
            assertThat(resident).as("resident MiB").isLessThan(RESIDENT_LIMIT_MEBIBYTES);
        }
    }

    /** Runs the doctor again if it timed out before it saw the ring. */
    private static void assertNoFinding(ClusterNode node) {
        Deadline.seconds(90).await("the doctor to see the ring", () -> {
            JsonNode report = doctor(node);
            assertNoFinding(report);
            return !report.path("unknown").toString().contains("the corosync state");
        });
    }

    private static void assertNoFinding(JsonNode report) {
        assertThat(report.path("status").asText()).isNotEmpty();
        assertThat(report.path("findings").findValuesAsText("code"))
                .as("%s", report)
                .allMatch(code -> code.matches(NOT_OF_THE_RING));
    }

    private static JsonNode doctor(ClusterNode node) {
        List<String> words = JavaCommand.quorate(
                "doctor", "--json", "--local", "--config", node.config().toString());
        try {
            return new ObjectMapper()
                    .readTree(node.run(words.toArray(String[]::new)).stdout());
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private static double cpuSeconds(Cluster cluster) {
        return cluster.nodes().stream().mapToDouble(ClusterNode::cpuSeconds).sum();
    }
}
