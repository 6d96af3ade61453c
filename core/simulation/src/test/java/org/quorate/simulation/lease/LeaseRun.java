package org.quorate.simulation.lease;

import java.util.function.BooleanSupplier;
import java.util.function.DoubleConsumer;
import java.util.function.LongFunction;
import org.quorate.ha.lease.LeaseTimes;

/** Runs one seed of the lease simulation (docs/internals/verification.md). It can be loaded together with a mutant. */
public final class LeaseRun implements LongFunction<String> {
    /**
     * What a run has shown.
     *
     * @param violation the invariant that does not hold, or an empty string
     * @param failoverMillis the time from a power loss to the takeover, or 0 if the run had other faults
     */
    record Result(String violation, int takeovers, double failoverMillis, String history) {}

    private static final double SETTLE_MILLIS = 4_000;
    private static final double TAKEOVER_MILLIS = 90_000;
    private static final double RECOVERY_MILLIS = 150_000;

    /** Returns the violation, or an empty string if there is none. */
    @Override
    public String apply(long seed) {
        return run(seed).violation();
    }

    static Result run(long seed) {
        Timeline time = new Timeline(seed);
        boolean isPowerLoss = time.chance(0.05);
        Cluster cluster = new Cluster(time, isPowerLoss);
        String violation = "";
        double failoverMillis = 0;
        try {
            if (isPowerLoss) {
                failoverMillis = losePower(cluster);
            } else {
                disturb(cluster);
            }
            violation = cluster.lateViolations.isEmpty()
                    ? ""
                    : cluster.lateViolations.getLast().describe();
        } catch (Violation broken) {
            violation = broken.describe();
        }
        return new Result(violation, cluster.master.takeovers(), failoverMillis, time.history());
    }

    private static double losePower(Cluster cluster) {
        Timeline time = cluster.time;
        cluster.start();
        cluster.master.elect(time.oneOf(cluster.nodes));
        time.advance(SETTLE_MILLIS + time.between(0, 3_000));
        double lostAt = time.now();
        cluster.victim().reboot(1e9);
        // The ring takes this long to evict a node.
        time.after(time.between(4_000, 10_000), () -> cluster.master.requestFencing(cluster.victim()));
        while (cluster.master.takeovers() == 0) {
            time.advance(10);
            if (time.now() - lostAt > LeaseTimes.DEFAULT_FAILOVER_SECONDS * 1000) {
                throw new Violation("FailoverTime", "no takeover within the failover time after a power loss");
            }
        }
        return time.now() - lostAt;
    }

    private static void disturb(Cluster cluster) {
        Faults faults = new Faults(cluster);
        cluster.start();
        cluster.master.elect(cluster.others().getFirst());
        cluster.time.advance(SETTLE_MILLIS);
        faults.inject();
        // The victim may keep its lease, or the others may lack a majority.
        boolean _ = await(faults::pass, TAKEOVER_MILLIS, cluster.store.fenceRequests::isEmpty);
        faults.pass(cluster.time.between(0, 4_000));
        cluster.heal();
        cluster.master.withdrawRequests();
        cluster.time.advance(SETTLE_MILLIS);
        if (!await(cluster.time::advance, RECOVERY_MILLIS, cluster::runsAllServices)) {
            throw new Violation("Recovery", "a service does not run although all faults have ended");
        }
    }

    private static boolean await(DoubleConsumer pass, double millis, BooleanSupplier condition) {
        for (double waited = 0; waited < millis && !condition.getAsBoolean(); waited += 500) {
            pass.accept(500);
        }
        return condition.getAsBoolean();
    }
}
