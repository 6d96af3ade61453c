package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TimeProgressTest {
    @Test
    void aRunWhoseTimeStandsStillFails() {
        SimulatedCluster cluster = SimulatedClusterBuilder.ofNodes(1).build(1, SimulationObserver.NONE);
        cluster.schedule(7_000_000, () -> again(cluster));

        assertThatThrownBy(() -> cluster.runFor(10))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("virtual time has stalled after 7 ms");
    }

    private static void again(SimulatedCluster cluster) {
        cluster.schedule(cluster.nowNanos(), () -> again(cluster));
    }
}
