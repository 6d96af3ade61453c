package org.quorate.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * Injects random faults into a cluster: nodes are partitioned, crash, pause and restart. At the end all nodes are
 * healthy.
 */
final class RandomNodeFaults {
    /** The number of seeds. Set {@code -Dquorate.mishaps=100} to run more than the default. */
    private static final int SEEDS = Integer.getInteger("quorate.mishaps", 2);

    private RandomNodeFaults() {}

    static LongStream seeds() {
        return LongStream.rangeClosed(1, SEEDS);
    }

    static void happen(TestCluster nodes, long seed, Duration time) {
        Random random = new Random(seed);
        Duration end = nodes.now().plus(time);
        while (nodes.now().compareTo(end) < 0) {
            List<Integer> ids = new ArrayList<>(nodes.nodeIds());
            Collections.shuffle(ids, random);
            int victim = ids.getFirst();
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    int cut = 1 + random.nextInt(ids.size() - 1);
                    nodes.partition(ids.subList(0, cut), ids.subList(cut, ids.size()));
                }
                case 2 -> {
                    nodes.crash(victim);
                    nodes.run(Duration.ofMillis(random.nextInt(5_000)));
                    nodes.restart(victim);
                }
                case 3 -> {
                    nodes.pause(victim);
                    nodes.run(Duration.ofMillis(random.nextInt(3_000)));
                    nodes.resume(victim);
                }
                default -> nodes.heal();
            }
            nodes.network(0.2 * random.nextInt(2), Duration.ofMillis(1), Duration.ofMillis(1));
            nodes.run(Duration.ofMillis(random.nextInt(8_000)));
        }
        nodes.network(0, Duration.ofMillis(1), Duration.ZERO);
        nodes.heal();
        nodes.awaitRing();
    }
}
