package org.quorate.simulation.lease;

import static org.quorate.ha.lease.LeaseTimes.DEFAULT_FAILOVER_SECONDS;

import java.util.List;

/** Runs with a single fault, for which the documentation promises more than safety. */
final class Drills {
    private final Cluster cluster;
    private final Timeline time;
    private final Node victim;

    Drills(Cluster cluster) {
        this.cluster = cluster;
        time = cluster.time;
        victim = cluster.victim();
    }

    void runOne() {
        List<Runnable> drills = List.of(
                this::losePower,
                this::giveLeaseBack,
                this::rideOutOutage,
                this::closePort,
                this::upgradeInTurn,
                this::resumeWithoutManager,
                this::loseManager,
                this::loseAllManagers);
        time.oneOf(drills).run();
    }

    /** The cluster starts with the default, so any other failover time shortens leases that are granted already. */
    private void start(String drill, int failoverSeconds) {
        time.note(drill + ", with a failover time of " + failoverSeconds + " s");
        cluster.start();
        cluster.master.elect(time.oneOf(cluster.nodes));
        time.advance(20_000);
        cluster.nodes.forEach(node -> node.failoverSeconds = failoverSeconds);
        time.advance(time.between(3_000, 6_000));
    }

    private int anyFailoverTime() {
        return time.oneOf(Faults.FAILOVER_SECONDS);
    }

    private void losePower() {
        start("the victim loses its power", anyFailoverTime());
        victim.reboot(1e9);
        // The ring takes this long to evict a node.
        time.after(time.between(4_000, 10_000), () -> cluster.master.requestFencing(victim));
        requireTakeover("FailoverTime", victim.failoverSeconds * 1000);
    }

    private void giveLeaseBack() {
        start("the victim ends its lease", anyFailoverTime());
        victim.lrm.release();
        cluster.master.elect(cluster.others().getFirst());
        cluster.master.requestFencing(victim);
        // The next round asks for a lease again before it reads the request, unless it is held up.
        while (cluster.runsAllServices()) {
            time.advance(100);
        }
        cluster.pauseLrm(victim, Lrm.Step.ROUND);
        requireTakeover("FailoverTime", 2_000);
    }

    private void rideOutOutage() {
        start("the network is away", DEFAULT_FAILOVER_SECONDS);
        isolate(time.chance(0.5) ? cluster.nodes : List.of(victim), time.between(45_000, 55_000));
        requireNoContainment();
    }

    private void closePort() {
        start("only the files get through", anyFailoverTime());
        cluster.nodes.forEach(node -> node.mayExtend = true);
        isolate(cluster.nodes, 120_000);
        requireNoContainment();
    }

    private void upgradeInTurn() {
        start("the guards are upgraded in turn", DEFAULT_FAILOVER_SECONDS);
        for (Node node : cluster.nodes) {
            node.guard.upgrade(50, false);
            time.advance(time.between(0, 40_000));
        }
        requireNoContainment();
    }

    private void resumeWithoutManager() {
        start("the network returns before the lease ends", time.oneOf(List.of(20, 60, DEFAULT_FAILOVER_SECONDS)));
        cluster.pauseLrm(victim, Lrm.Step.ROUND);
        isolate(List.of(victim), victim.failoverSeconds * 700);
        time.advance(5_000);
        if (victim.containments != 1 || !cluster.runsAllServices()) {
            throw new Violation("Resumption", "the guard has not paused its services once and resumed them");
        }
    }

    private void loseManager() {
        start("the victim's manager hangs", anyFailoverTime());
        cluster.master.elect(cluster.others().getFirst());
        cluster.pauseLrm(victim, Lrm.Step.ROUND);
        time.advance(100);
        cluster.master.requestFencing(victim);
        if (time.chance(0.5)) {
            requireNoContainment();
        } else {
            cluster.services.stopAll(victim.id);
            requireTakeover("Surrender", 80_000);
        }
    }

    private void loseAllManagers() {
        start("all managers hang, and a service dies", anyFailoverTime());
        cluster.nodes.forEach(node -> cluster.pauseLrm(node, Lrm.Step.ROUND));
        cluster.services.stopAll(victim.id);
        requireNoContainment();
    }

    private void isolate(List<Node> nodes, double millis) {
        nodes.forEach(node -> cluster.network.setIsolated(node.id, true));
        time.advance(millis);
        cluster.network.heal();
    }

    private void requireTakeover(String invariant, int millis) {
        time.advance(millis);
        if (cluster.master.takeovers() == 0) {
            throw new Violation(invariant, "no takeover within " + millis + " ms");
        }
    }

    private void requireNoContainment() {
        time.advance(DEFAULT_FAILOVER_SECONDS * 1000);
        if (cluster.nodes.stream().anyMatch(node -> node.containments > 0)) {
            throw new Violation("Patience", "a guard has contained its services");
        }
    }
}
