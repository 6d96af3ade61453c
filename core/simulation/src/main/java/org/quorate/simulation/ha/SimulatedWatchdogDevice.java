package org.quorate.simulation.ha;

import org.quorate.simulation.SimulatedCluster;

/** A model of {@code /dev/watchdog} under Linux, with a timeout of 10 s (spec 75 §10.2). */
final class SimulatedWatchdogDevice {
    private static final long TIMEOUT_NANOS = 10_000_000_000L;

    private final SimulatedCluster cluster;
    private final Runnable reset;
    private boolean isArmed;
    private boolean isCheckScheduled;
    private long fedNanos;
    private long lateNanos;

    SimulatedWatchdogDevice(SimulatedCluster cluster, Runnable reset) {
        this.cluster = cluster;
        this.reset = reset;
    }

    /** Starts the timeout again. Opening the device does that too, and so does closing it without the magic character. */
    void feed() {
        isArmed = true;
        fedNanos = cluster.nowNanos();
        scheduleCheck();
    }

    /** Stops the timer, as the magic close or a loss of power does. */
    void disarm() {
        isArmed = false;
    }

    /** Makes the device fire this much after its timeout, which breaks the assumption on which fencing rests. */
    void beLateBy(long nanos) {
        lateNanos = nanos;
    }

    private long deadlineNanos() {
        return fedNanos + TIMEOUT_NANOS + lateNanos;
    }

    private void scheduleCheck() {
        if (!isCheckScheduled) {
            isCheckScheduled = true;
            cluster.schedule(Math.min(deadlineNanos(), cluster.nowNanos() + TIMEOUT_NANOS), this::check);
        }
    }

    private void check() {
        isCheckScheduled = false;
        if (isArmed && cluster.nowNanos() >= deadlineNanos()) {
            reset.run();
        } else if (isArmed) {
            scheduleCheck();
        }
    }
}
