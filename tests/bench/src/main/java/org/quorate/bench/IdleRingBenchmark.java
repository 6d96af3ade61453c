package org.quorate.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.quorate.system.Cluster;
import org.quorate.system.ClusterNode;
import org.quorate.system.Deadline;

/**
 * Measures daemons without any load, in the first and in the third period after their ring has formed. A period is a minute by default,
 * so the rings start one after the other and then run side by side.
 */
final class IdleRingBenchmark {
    private static final int PERIODS = 3;

    private final BenchRound round;
    private final Cluster cluster;
    private long formedNanos;
    private long lastNanos;
    private double lastCpuSeconds;
    private int period;

    private IdleRingBenchmark(BenchRound round, Cluster cluster) {
        this.round = round;
        this.cluster = cluster;
    }

    static void measure(List<BenchRound> rounds) {
        List<IdleRingBenchmark> rings = new ArrayList<>();
        try {
            for (BenchRound round : rounds) {
                rings.add(new IdleRingBenchmark(
                        round.announced(), round.cluster("idle" + rings.size(), round.settings())));
                rings.getLast().start();
                rings.forEach(IdleRingBenchmark::sampleIfDue);
            }
            while (rings.getLast().period < PERIODS) {
                Deadline.in(Duration.ofMillis(100)).elapse();
                rings.forEach(IdleRingBenchmark::sampleIfDue);
            }
        } finally {
            rings.forEach(ring -> ring.cluster.close());
        }
    }

    private void start() {
        cluster.form();
        formedNanos = System.nanoTime();
        lastNanos = formedNanos;
        lastCpuSeconds = average(ClusterNode::cpuSeconds);
    }

    private void sampleIfDue() {
        long now = System.nanoTime();
        if (period == PERIODS
                || now - formedNanos < (period + 1) * round.options().floodMillis() * 1_000_000) {
            return;
        }
        period++;
        double cpuSeconds = average(ClusterNode::cpuSeconds);
        round.put(
                "period " + period + ": CPU a node, %",
                (cpuSeconds - lastCpuSeconds) / ((now - lastNanos) / 1e9) * 100);
        round.put("period " + period + ": resident MiB a node", average(ClusterNode::residentMebibytes));
        lastNanos = now;
        lastCpuSeconds = cpuSeconds;
    }

    private double average(ToDoubleFunction<ClusterNode> value) {
        return cluster.nodes().stream().mapToDouble(value).average().orElseThrow();
    }
}
