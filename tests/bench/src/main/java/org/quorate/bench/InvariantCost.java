package org.quorate.bench;

import java.util.Arrays;
import org.quorate.engine.Node;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedClusterBuilder;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationObserver;

/** Measures the invariant checks that a node runs after each input. tests/bench/README.md says how to run it. */
public final class InvariantCost {
    private static final int CHECKS = 20_000_000;
    private static final int ROUNDS = 7;

    private InvariantCost() {}

    public static void main(String[] arguments) {
        SimulatedCluster cluster = SimulatedClusterBuilder.ofNodes(3).build(1, SimulationObserver.NONE);
        cluster.startAll();
        cluster.runFor(10_000);
        Node[] nodes = cluster.nodes().stream().map(SimulatedNode::node).toArray(Node[]::new);
        double[] nanos = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            for (int i = 0; i < CHECKS; i++) {
                nodes[i % nodes.length].check();
            }
            nanos[round] = (System.nanoTime() - start) / (double) CHECKS;
        }
        Arrays.sort(nanos);
        System.out.printf("%.1f ns an input (%.1f to %.1f)%n", nanos[ROUNDS / 2], nanos[0], nanos[ROUNDS - 1]);
    }
}
