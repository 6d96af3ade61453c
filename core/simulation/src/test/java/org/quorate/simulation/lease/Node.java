package org.quorate.simulation.lease;

import java.util.Optional;
import org.quorate.ha.lease.GuardConfig;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.lease.WatchdogTimeouts;

/** A machine with its clock, its watchdog and its two processes. */
final class Node {
    /** How the containment of the services goes. */
    enum Containment {
        QUICK,
        SLOW,
        HANGS,
        /** It hangs, and the guard is paused and killed at the moments that put off the reset the longest. */
        WORST
    }

    final int id;
    final Cluster cluster;
    final Watchdog watchdog;
    int failoverSeconds = LeaseTimes.DEFAULT_FAILOVER_SECONDS;
    Containment containment = Containment.QUICK;

    /** Whether the LRM's writes are binding, so that they can extend its lease. */
    boolean mayExtend;

    /** Whether the node looks to its peers, and to the successor of its guard, like one of a release that sends no news. */
    int containments;

    GuardProcess guard;
    Lrm lrm;

    private final Timeline time;
    private final double clockRate;
    private double clockZero;
    private boolean isUp = true;
    private boolean mayBeReset;

    Node(Cluster cluster, int id, double clockRate, WatchdogTimeouts timeouts, double watchdogSlowness) {
        this.cluster = cluster;
        this.id = id;
        this.clockRate = clockRate;
        time = cluster.time;
        clockZero = -time.between(10_000, 1_000_000);
        watchdog = new Watchdog(time, timeouts, watchdogSlowness, this::reset);
        guard = new GuardProcess(this);
        lrm = new Lrm(this);
    }

    long clock() {
        return (long) ((time.now() - clockZero) * clockRate);
    }

    /** Returns the true time at which the clock begins to show this value. */
    double trueTime(long millis) {
        return clockZero + millis / clockRate + 1e-6;
    }

    GuardConfig config() {
        return new GuardConfig(id, cluster.roster, failoverSeconds, 5413, "key", true);
    }

    boolean isUp() {
        return isUp;
    }

    /** Notes a fault for which the documentation allows a reset. */
    void allowReset() {
        mayBeReset = true;
    }

    void start() {
        guard.start(Optional.empty());
        lrm.start();
    }

    void restartLrm(double downtime) {
        lrm.kill();
        Lrm next = new Lrm(this);
        lrm = next;
        time.after(downtime, next::start);
    }

    private void reset() {
        if (!mayBeReset) {
            throw new Violation("NoNeedlessReset", "node " + id + " is reset");
        }
        guard.vanish();
        if (cluster.services.hasRunSince(id, time.now())
                && clock() > guard.leaseEnd().orElse(Long.MAX_VALUE)) {
            cluster.lateViolations.add(
                    new Violation("EndOfLease", "node " + id + " is reset after the end of its lease"));
        }
        reboot(time.between(1_000, 20_000));
    }

    void reboot(double downtime) {
        if (!isUp) {
            return;
        }
        time.note("node " + id + " goes down");
        isUp = false;
        watchdog.disarm();
        guard.vanish();
        lrm.kill();
        cluster.services.stopAll(id);
        cluster.master.nodeLost(this);
        time.after(downtime, () -> {
            isUp = true;
            mayBeReset = false;
            clockZero = time.now() - time.between(1_000, 5_000);
            guard = new GuardProcess(this);
            lrm = new Lrm(this);
            start();
        });
    }
}
