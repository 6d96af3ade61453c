package org.quorate.simulation.ha;

import org.quorate.simulation.SimulatedCluster;

/** A model of {@code /dev/watchdog} under Linux, whose timeout is 10 s unless a guard sets it (spec 75 §10.2). */
final class SimulatedWatchdogDevice {
    static final int USUAL_TIMEOUT_SECONDS = 10;

    private final SimulatedCluster cluster;
    private final Runnable reset;
    private boolean isArmed;
    private int timeoutSeconds = USUAL_TIMEOUT_SECONDS;
    private int slowPercent;
    private long checkNanos = Long.MAX_VALUE;
    private long fedNanos;
    private long lateNanos;
    private boolean isStopped;
    private long stoppedNanos;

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

    /** Sets the timeout, and returns whether that is a change. A feed must follow. */
    boolean setTimeout(int seconds) {
        boolean changes = seconds != timeoutSeconds;
        timeoutSeconds = seconds;
        return changes;
    }

    /** Makes each timeout last longer. Fencing allows for 10 %. */
    void beSlowBy(int percent) {
        slowPercent = percent;
    }

    /** Stops the timer, as the magic close or a loss of power does. */
    void disarm() {
        isArmed = false;
    }

    /** Makes the device fire this much after its timeout, which breaks the assumption on which fencing rests. */
    void beLateBy(long nanos) {
        lateNanos = nanos;
    }

    void stopTimer() {
        isStopped = true;
        stoppedNanos = cluster.nowNanos();
    }

    void continueTimer() {
        isStopped = false;
        fedNanos = Math.min(cluster.nowNanos(), fedNanos + cluster.nowNanos() - stoppedNanos);
        if (isArmed) {
            scheduleCheck();
        }
    }

    private long deadlineNanos() {
        return fedNanos + timeoutNanos() + lateNanos;
    }

    long timeoutNanos() {
        return timeoutSeconds * HaSimulation.SECOND * (100 + slowPercent) / 100;
    }

    private void scheduleCheck() {
        long nanos = Math.min(deadlineNanos(), cluster.nowNanos() + timeoutNanos());
        if (nanos < checkNanos) {
            checkNanos = nanos;
            cluster.schedule(nanos, this::check);
        }
    }

    private void check() {
        if (cluster.nowNanos() < checkNanos) {
            return;
        }
        checkNanos = Long.MAX_VALUE;
        if (isStopped) {
            return;
        }
        if (isArmed && cluster.nowNanos() >= deadlineNanos()) {
            reset.run();
        } else if (isArmed) {
            scheduleCheck();
        }
    }
}
