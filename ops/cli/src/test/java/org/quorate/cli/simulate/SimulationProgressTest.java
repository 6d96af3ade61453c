package org.quorate.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedClusterBuilder;
import org.quorate.simulation.SimulationObserver;

final class SimulationProgressTest {
    @Test
    void reportsEveryFiveSecondsOfRealTime() {
        SimulatedCluster cluster = SimulatedClusterBuilder.ofNodes(1).build(1, SimulationObserver.NONE);
        List<String> lines = new ArrayList<>();
        new SimulationProgress(cluster, 15_000_000_000L, () -> cluster.nowNanos() / 2, lines::add).start();

        cluster.runFor(9_000);
        assertThat(lines).isEmpty();

        cluster.runFor(12_000);
        assertThat(lines)
                .containsExactly(
                        "quorate: simulated 10.0 s of 15.0 s (2.0 times real time)",
                        "quorate: simulated 20.0 s, waiting for the cluster to settle (2.0 times real time)");
    }
}
