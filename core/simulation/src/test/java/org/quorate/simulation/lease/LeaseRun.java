package org.quorate.simulation.lease;

import java.util.function.BooleanSupplier;
import java.util.function.DoubleConsumer;
import java.util.function.LongFunction;
import org.quorate.base.BrokenInvariantException;

/** Runs one seed of the lease simulation (docs/internals/verification.md). It can be loaded together with a mutant. */
public final class LeaseRun implements LongFunction<String> {
    /**
     * What a run has shown.
     *
     * @param violation the invariant that does not hold, or an empty string
     */
    record Result(String violation, int takeovers, String history) {}

    private static final double SETTLE_MILLIS = 4_000;
    private static final double TAKEOVER_MILLIS = 120_000;
    private static final double RECOVERY_MILLIS = 150_000;

    /** Returns the violation, or an empty string if there is none. */
    @Override
    public String apply(long seed) {
        return run(seed).violation();
    }

    static Result run(long seed) {
        Timeline time = new Timeline(seed);
        boolean isDrill = time.chance(0.15);
        Cluster cluster = new Cluster(time, isDrill);
        String violation = "";
        try {
            if (isDrill) {
                new Drills(cluster).runOne();
            } else {
                disturb(cluster);
            }
            violation = cluster.lateViolations.isEmpty()
                    ? ""
                    : cluster.lateViolations.getLast().describe();
        } catch (Violation broken) {
            violation = broken.describe();
        } catch (BrokenInvariantException broken) {
            violation = String.valueOf(broken.getMessage());
        }
        return new Result(violation, cluster.master.takeovers(), time.history());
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
