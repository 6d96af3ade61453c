package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.TotemParameters;
import org.quorate.config.key.TotemKeys;
import org.quorate.simulation.SimulatedCluster.PathSelection;
import org.quorate.simulation.invariant.Liveness;

/**
 * With {@code fast_recovery: no}, a link has a longer timeout for some seconds after it was down. A node that cannot send then
 * still receives the others' joins, and waits for a commit token. It must do that only once
 * (docs/internals/failure-detection.md#one-way-failures-and-split-brain).
 */
class YoungLinksTest {
    @ParameterizedTest(name = "token {0} ms, node {1} cannot send")
    @CsvSource({"1000, 1", "1000, 2", "3000, 1", "3000, 3"})
    void aNodeThatCannotSendWaitsForOneCommitTokenAtMost(int tokenMs, int victim) {
        for (int ageMs = 100; ageMs < 5000; ageMs += 170) {
            QuorumReportRecorder ring = new QuorumReportRecorder(SimulatedClusterBuilder.ofNodes(3)
                    .totem("token: " + tokenMs)
                    .totem("token_coefficient: 0")
                    .totem("fast_recovery: no"));
            renewLinks(ring, victim);
            ring.settle(ageMs);

            ring.cut((from, _, _) -> from == victim);

            TotemParameters totem = ring.cluster.node(victim).configuration().totem();
            assertThat(ring.overlapMs(victim))
                    .as("the overlap, with a cut %d ms after the ring has formed", ageMs)
                    .isLessThanOrEqualTo(totem.get(TotemKeys.HOLD_MS) + tokenMs + 2L * totem.get(TotemKeys.JOIN_MS));
        }
    }

    /** Cuts the node off until every node has a new ring, and then lets it return. */
    private static void renewLinks(QuorumReportRecorder ring, int nodeId) {
        ring.cut((from, to, _) -> from == nodeId || to == nodeId);
        assertThat(ring.cluster.runUntilEach(10, () -> ring.verdicts.size() >= 3, 60_000))
                .isTrue();
        ring.cluster.setFaults(PathSelection.ALL, _ -> PathFaults.NONE);
        assertThat(ring.cluster.runUntilEach(
                        10, () -> Liveness.stragglers(ring.cluster).isEmpty(), 60_000))
                .isTrue();
    }
}
