package org.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.client.micrometer.ClusterMetrics;

/** Tests the client's Micrometer binder on a simulated cluster. */
class ClusterMetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();

    private double gauge(String name, String... tags) {
        return registry.get(name).tags(tags).gauge().value();
    }

    private double count(String name, String... tags) {
        return registry.get(name).tags(tags).functionCounter().count();
    }

    @Test
    void metersFollowTheNodeUntilTheyAreClosed() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            try (ClusterMetrics metrics = new ClusterMetrics(nodes.connect(1), Tags.of("node", "a"))) {
                metrics.bindTo(registry);
                nodes.run(Duration.ofSeconds(5));
                assertThat(gauge("quorate.has.quorum", "node", "a")).isEqualTo(1);
                assertThat(gauge("quorate.members")).isEqualTo(3);
                assertThat(gauge("quorate.votes", "type", "needed")).isEqualTo(2);
                assertThat(registry.get("quorate.link.up").gauges()).hasSize(2).allMatch(link -> link.value() == 1);
                assertThat(gauge("quorate.link.latency", "peer_id", "2")).isPositive();
                assertThat(gauge("quorate.token.rotation")).isNotNaN();
                assertThat(count("quorate.link.pings.sent", "peer_id", "2")).isPositive();
                assertThat(count("quorate.link.pongs.received", "peer_id", "2")).isPositive();
                double rings = count("quorate.rings.formed");

                nodes.partition(List.of(1), List.of(2, 3));
                nodes.run(Duration.ofSeconds(20));
                assertThat(gauge("quorate.has.quorum")).isZero();
                assertThat(gauge("quorate.votes", "type", "present")).isEqualTo(1);
                assertThat(gauge("quorate.link.up", "peer_id", "2", "link", "0"))
                        .isZero();
                assertThat(gauge("quorate.link.latency", "peer_id", "2")).isNaN();
                assertThat(count("quorate.link.downs", "peer_id", "2")).isPositive();
                assertThat(count("quorate.token.losses", "state", "operational"))
                        .isEqualTo(1);
                assertThat(count("quorate.rings.formed")).isEqualTo(rings + 1);

                nodes.crash(1);
                nodes.run(Duration.ofSeconds(1));
                assertThat(gauge("quorate.has.quorum")).isNaN();
                assertThat(count("quorate.rings.formed")).isEqualTo(rings + 1);
            }
            assertThat(registry.getMeters()).isEmpty();
        }
    }
}
