package org.quorate.cli.simulate;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.quorate.simulation.SimulatedCluster;

/** Reports how far a run has come, every 5 s of real time. A shorter run reports nothing. */
final class SimulationProgress {
    private static final long SECOND = 1_000_000_000L;
    private static final long REPORT_EVERY_NANOS = 5 * SECOND;

    /** The virtual time between two looks at the real clock. */
    private static final long POLL_NANOS = SECOND / 100;

    private final SimulatedCluster cluster;
    private final long durationNanos;
    private final LongSupplier realClock;
    private final Consumer<String> lines;
    private long reportedRealNanos;
    private long reportedVirtualNanos;

    SimulationProgress(SimulatedCluster cluster, long durationNanos, LongSupplier realClock, Consumer<String> lines) {
        this.cluster = cluster;
        this.durationNanos = durationNanos;
        this.realClock = realClock;
        this.lines = lines;
    }

    void start() {
        reportedRealNanos = realClock.getAsLong();
        poll();
    }

    private void poll() {
        long real = realClock.getAsLong();
        long virtual = cluster.nowNanos();
        if (real - reportedRealNanos >= REPORT_EVERY_NANOS) {
            lines.accept(String.format(
                    Locale.ROOT,
                    "quorate: simulated %s%s (%.1f times real time)",
                    TimelineText.seconds(virtual),
                    virtual <= durationNanos
                            ? " of " + TimelineText.seconds(durationNanos)
                            : ", waiting for the cluster to settle",
                    (double) (virtual - reportedVirtualNanos) / (real - reportedRealNanos)));
            reportedRealNanos = real;
            reportedVirtualNanos = virtual;
        }
        cluster.schedule(virtual + POLL_NANOS, this::poll);
    }
}
