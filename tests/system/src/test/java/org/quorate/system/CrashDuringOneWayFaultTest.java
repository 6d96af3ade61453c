package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Node 4 of five cannot send, and node 5 is killed right afterwards. Node 4 must leave its ring at about the time when
 * the majority forms a new one.
 */
@Tag("soak")
class CrashDuringOneWayFaultTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** This is the time for which an idle ring of five holds its token, plus an allowance for a busy machine. */
    private static final long MOST_OVERLAP_MS = 930 + 500;

    @ParameterizedTest
    @EnumSource(NodeImplementation.class)
    void theMuteNodeLeavesItsRingInTime(NodeImplementation implementation) {
        try (Cluster cluster = Cluster.of(
                "crash-beside-mute",
                RingSettings.defaults().withCrypto("nss", "aes256", "sha256"),
                implementation,
                implementation,
                implementation,
                implementation,
                implementation)) {
            cluster.form();
            // Links that have just come up have longer timeouts.
            Deadline.in(Duration.ofSeconds(20)).elapse();
            cluster.awaitRingOfAll(LIMIT);

            IntStream.of(1, 2, 3)
                    .parallel()
                    .forEach(id -> cluster.node(id)
                            .namespace()
                            .filterInput(List.of("ip saddr " + TestNetworkNamespace.address(4, 0) + " drop")));
            cluster.node(5).kill();

            long majorityMillis = cluster.awaitRing(LIMIT, 1, 2, 3).formedMillis();
            long overlapMs = cluster.awaitRing(LIMIT, 4).formedMillis() - majorityMillis;
            System.out.println(
                    "[interop] " + implementation + ": node 4 left its ring " + overlapMs + " ms after the majority");
            assertThat(overlapMs).isLessThan(MOST_OVERLAP_MS);
        }
    }
}
