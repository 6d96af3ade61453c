package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.quorate.simulation.ha.GuaranteesTable.Cluster;
import org.quorate.simulation.ha.GuaranteesTable.Fault;
import org.quorate.simulation.ha.GuaranteesTable.Writes;

/**
 * One run of a cell of the guarantees table, with the default settings. The number selects the seed, the moment of the fault, whether it
 * hits the master, and the variant of the cluster and of the fault.
 *
 * @param watchSeconds how long the run goes on after the repair
 */
record TableScenario(Cluster cluster, Fault fault, int number, int watchSeconds) {
    /** The page's times hold for services that have been managed for a minute. */
    private static final int CALM_MILLIS = 65_000;

    private static final int ROUND_MILLIS = 10_000;
    private static final int EVICTION_MILLIS = 15_000;

    private static final String DEVICE = """
            quorum device.model: net
            quorum device.votes: 1
            quorum device.net.host: first
            quorum device.net.algorithm: ffsplit
            """;

    /** @param backSeconds empty if the run has no failover to time */
    record Outcome(Writes writes, boolean hasRunTwice, OptionalDouble backSeconds) {}

    private boolean hitsMaster() {
        return number % 2 == 0;
    }

    /** Selects between the two forms of a fault. */
    private boolean isSecondForm() {
        return number / 2 % 2 == 1;
    }

    private int variant() {
        return number / 4 % 3;
    }

    /** Returns whether quorum is forced as the manual demands, which must do no harm. */
    boolean areOthersOff() {
        return fault == Fault.FORCED_QUORUM && !isSecondForm();
    }

    /** The first three columns also stand for VMs with fence devices, and nothing else can be paused. */
    private boolean isFencedVm() {
        return cluster != Cluster.VIRTUAL_MACHINES && (fault == Fault.PAUSED_VM || variant() == 2);
    }

    /** The last column also stands for two VMs with a QDevice. */
    private boolean hasDevice() {
        return cluster == Cluster.QDEVICE || (cluster == Cluster.VIRTUAL_MACHINES && number % 5 == 3);
    }

    String setup() {
        int nodes = hasDevice() || cluster == Cluster.TWO_NODE ? 2 : number % 5 == 4 ? 5 : 3;
        StringBuilder text = new StringBuilder("seed " + number + "\nnodes " + nodes + "\nha leases\n");
        text.append(hasDevice() ? DEVICE : "");
        text.append(cluster == Cluster.TWO_NODE ? "quorum two_node: 1\n" : "");
        text.append(cluster == Cluster.TWO_NODE || isFencedVm() ? "ha fence-devices\n" : "");
        text.append(cluster == Cluster.VIRTUAL_MACHINES || isFencedVm() ? "ha virtual-machines\n" : "");
        for (int node = 1; node <= nodes; node++) {
            text.append("service vm:" + (100 + node) + " on " + node + "\n");
        }
        return text + "service systemd:web.service on 1\n";
    }

    /** Runs the scenario. SingleInstance ends the run, unless the caller expects that a service runs twice. */
    Outcome run(boolean mayRunTwice) {
        return ObservedCluster.with(setup(), observed -> {
            HaMachine victim = calmDown(observed);
            if (mayRunTwice) {
                observed.ha().beReference();
            }
            OptionalDouble back = switch (fault) {
                case NODE_DIES -> OptionalDouble.of(kill(observed, victim));
                case PARTITION -> OptionalDouble.of(partition(observed, victim));
                case POWER_FAILURE -> OptionalDouble.of(cutPower(observed));
                case PAUSED_VM -> pause(observed, victim);
                case FORCED_QUORUM -> forceQuorum(observed, victim);
            };
            observed.writeOnEachNode(true);
            observed.runFor(1_000);
            Writes writes = observed.repair(watchSeconds);
            return new Outcome(writes, observed.hasRunTwice(), back);
        });
    }

    /** Runs the cluster up to the moment of the fault, and returns the node that the fault is to hit. */
    HaMachine calmDown(ObservedCluster observed) {
        // The step is close to the golden section of a round, which spreads any number of runs evenly over it.
        observed.runFor(CALM_MILLIS + number * 3_821L % ROUND_MILLIS);
        observed.writeUntilTheFault(hitsMaster());
        List<HaMachine> machines = observed.ha().machines();
        assertThat(machines).filteredOn(HaMachine::isMaster).hasSize(1);
        return machines.stream()
                .filter(each -> each.isMaster() == hitsMaster())
                .findFirst()
                .orElseThrow();
    }

    private double kill(ObservedCluster observed, HaMachine victim) {
        long sinceNanos = observed.nowNanos();
        // The fence device of a machine that hangs reports it as on, which makes the failover slower.
        observed.take(isSecondForm() ? "kill " + victim.nodeId() : "suspend " + victim.nodeId() + " for 1h");
        double back = awaitTakeover(observed, List.of(victim), sinceNanos);
        observed.take("kill " + victim.nodeId());
        return back;
    }

    private double partition(ObservedCluster observed, HaMachine victim) {
        long sinceNanos = observed.nowNanos();
        List<HaMachine> minority = new ArrayList<>(List.of(victim));
        if (observed.ha().machines().size() == 5) {
            minority.add(observed.ha().machine(victim.nodeId() % 5 + 1));
        }
        split(observed, minority);
        if (hasDevice() && isSecondForm()) {
            observed.take("qnetd 1 cut from " + victim.nodeId());
        }
        return awaitTakeover(observed, minority, sinceNanos);
    }

    boolean needsOperator() {
        return cluster == Cluster.VIRTUAL_MACHINES && fault != Fault.POWER_FAILURE && fault != Fault.FORCED_QUORUM;
    }

    /** Where it needs the operator, nothing is taken over until then. The page's time allows for a command within two minutes. */
    private double awaitTakeover(ObservedCluster observed, List<HaMachine> lost, long sinceNanos) {
        if (!needsOperator()) {
            return observed.awaitServices(sinceNanos);
        }
        int waitSeconds = variant() == 0 ? 30 : 200;
        observed.runFor(waitSeconds * 1_000L);
        for (HaMachine machine : lost) {
            assertThat(observed.ha().service("vm:" + (100 + machine.nodeId())).lastHost())
                    .isSameAs(machine);
            observed.take("kill " + machine.nodeId());
        }
        lost.forEach(machine -> observed.take("confirm-off " + machine.nodeId()));
        return observed.awaitServices(sinceNanos) - Math.max(0, waitSeconds - 120);
    }

    static void split(ObservedCluster observed, List<HaMachine> minority) {
        List<HaMachine> rest = new ArrayList<>(observed.ha().machines());
        rest.removeAll(minority);
        observed.take("partition " + ids(minority) + " | " + ids(rest));
    }

    private static String ids(List<HaMachine> machines) {
        return machines.stream().map(each -> String.valueOf(each.nodeId())).collect(Collectors.joining(","));
    }

    private double cutPower(ObservedCluster observed) {
        observed.cutAllPower();
        if (hasDevice()) {
            observed.take("qnetd 1 lost");
        }
        observed.runFor(10_000);
        if (hasDevice()) {
            observed.take("qnetd 1 started");
        }
        // Machines rarely boot equally fast, and a quorum may form before the last one is there.
        List<HaMachine> machines = observed.ha().machines();
        machines.subList(1, machines.size()).forEach(machine -> observed.take("start " + machine.nodeId()));
        observed.runFor(isSecondForm() ? 20_000 : 0);
        long sinceNanos = observed.nowNanos();
        observed.take("start 1");
        return observed.awaitServices(sinceNanos);
    }

    private OptionalDouble pause(ObservedCluster observed, HaMachine victim) {
        long sinceNanos = observed.nowNanos();
        observed.take("suspend " + victim.nodeId() + " for 1h uncounted");
        if (variant() == 1) {
            // A pause may also end at any point of the failover.
            observed.runFor(anyMillisUpTo(170));
            observed.resume(victim);
            observed.writeOnEachNode(true);
            return OptionalDouble.empty();
        }
        boolean continues = needsOperator() && variant() == 2;
        OptionalDouble back = continues
                ? OptionalDouble.empty()
                : OptionalDouble.of(awaitTakeover(observed, List.of(victim), sinceNanos));
        observed.runFor(continues ? 400_000 : 0);
        if (isSecondForm()) {
            // A machine that continues without its network learns nothing from the others.
            split(observed, List.of(victim));
        }
        observed.resume(victim);
        return back;
    }

    private long anyMillisUpTo(int seconds) {
        return number * 37_300L % (seconds * 1_000L);
    }

    private OptionalDouble forceQuorum(ObservedCluster observed, HaMachine lone) {
        // In the last variant, the node reaches a qnetd that may have given the vote to the other node.
        if (hasDevice() && (areOthersOff() || variant() < 2 || lone.nodeId() == 1)) {
            observed.take(areOthersOff() ? "qnetd 1 lost" : "qnetd 1 cut from " + lone.nodeId());
        }
        if (areOthersOff()) {
            for (HaMachine other : observed.ha().machines()) {
                if (other != lone) {
                    // A working fence device would leave nothing to force.
                    observed.take("fence-device " + other.nodeId() + " fails");
                    observed.take("kill " + other.nodeId());
                }
            }
        } else {
            // SingleHistory excuses lowered votes only for later changes, and not for one that the partition has left
            // pending.
            observed.runFor(200);
            split(observed, List.of(lone));
        }
        // A late operator finds the services contained, or the node reset. The command needs the others to be evicted.
        observed.runFor(EVICTION_MILLIS + (areOthersOff() ? anyMillisUpTo(200) : 0));
        if (variant() == 1) {
            // With two_node, only a node that has booted alone lacks quorum.
            observed.take("kill " + lone.nodeId());
            observed.take("start " + lone.nodeId());
        }
        observed.await("the node runs", lone::canWork);
        observed.runFor(3_000);
        long sinceNanos = observed.nowNanos();
        observed.forceQuorum(lone);
        if (areOthersOff()) {
            return OptionalDouble.of(observed.awaitServices(sinceNanos));
        }
        observed.await("a service runs twice or the node is off", () -> observed.hasRunTwice() || !lone.hasPower());
        return OptionalDouble.empty();
    }
}
