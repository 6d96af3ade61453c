package org.quorate.simulation.scenario;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.quorate.base.RandomSource;
import org.quorate.ha.OnIsolation;
import org.quorate.simulation.device.ProcessLifecycleAction;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.ha.LeaseSetup;
import org.quorate.simulation.scenario.HaScenarioActions.MachineVerb;
import org.quorate.simulation.scenario.ScenarioAction.NodeVerb;

/** Draws what {@link RandomHaScenario} adds to a cluster with guards. */
final class RandomLeaseActions {
    private static final long MS = 1_000_000;
    private static final int ANY = NetworkPathSelector.ANY;
    private static final String DEVICE = "device.model: net";

    /** The greatest error of a clock that leases allow for. */
    private static final int MOST_DRIFT_PPM = 9_999;

    /** Receives an action, and its time after the present moment of the scenario. */
    @FunctionalInterface
    interface Steps {
        void addAfter(int millis, ScenarioAction action);
    }

    private final ScenarioSetup setup;
    private final LeaseSetup leases;
    private final RandomSource random;
    private final Steps steps;

    RandomLeaseActions(ScenarioSetup setup, LeaseSetup leases, RandomSource random, Steps steps) {
        this.setup = setup;
        this.leases = leases;
        this.random = random;
        this.steps = steps;
    }

    /** Gives a cluster guards, and two nodes a QDevice or {@code two_node}. */
    static ScenarioSetup addGuards(ScenarioSetup plain, RandomSource random) {
        ScenarioSetup setup = plain;
        boolean isTwoNode = plain.nodes() == 2 && random.nextInt(5) < 2;
        if (isTwoNode) {
            setup = setup.withQuorum("two_node: 1");
        } else if (plain.nodes() == 2) {
            setup = setup.withQuorum(DEVICE)
                    .withQuorum("device.votes: 1")
                    .withQuorum("device.net.host: first")
                    .withQuorum("device.net.algorithm: ffsplit");
        }
        LeaseSetup leases = LeaseSetup.DEFAULT;
        leases = random.nextInt(8) < (isTwoNode ? 6 : 1) ? leases.withFenceDevices() : leases;
        leases = random.nextInt(25) == 0 ? leases.withoutGuardOn(1 + random.nextInt(plain.nodes())) : leases;
        HaSetup ha = requireNonNull(plain.ha());
        List<HaSetup.Service> services = ha.services().stream()
                .map(each -> new HaSetup.Service(each.id(), each.nodeId(), each.isManaged(), onIsolation(random)))
                .toList();
        return setup.withHa(ha.withServices(services).withLeases(leases));
    }

    private static OnIsolation onIsolation(RandomSource random) {
        int kind = random.nextInt(10);
        return kind == 0 ? OnIsolation.RESET : kind < 6 ? OnIsolation.FREEZE : OnIsolation.KILL;
    }

    /** Adds what holds from the beginning: the errors of the clocks, slow containments, and the failover time. */
    void addConditions() {
        boolean drifts = random.nextInt(2) == 0;
        for (int node = 1; node <= setup.nodes(); node++) {
            if (drifts) {
                add(new ScenarioAction.ClockDrift(node, random.nextInt(2) == 0 ? MOST_DRIFT_PPM : -MOST_DRIFT_PPM));
            }
            if (random.nextInt(6) == 0) {
                add(new HaScenarioActions.SlowContainment(node, (1_000 + random.nextInt(15_000)) * MS));
            }
        }
        if (random.nextInt(6) == 0) {
            add(failoverTime());
        }
    }

    /** Adds a fault or a command that mostly concerns this node, and its cure after this time if it has one. */
    void add(int node, int millis) {
        if (setup.quorum().contains(DEVICE) && random.nextInt(3) == 0) {
            moveVote(millis);
            return;
        }
        switch (random.nextInt(12)) {
            case 0, 1 -> add(on(MachineVerb.GUARD_UPGRADED, node));
            case 2 -> add(on(MachineVerb.GUARD_RESTARTED, node));
            case 3 -> add(on(MachineVerb.HA_STOPPED, node), millis, on(MachineVerb.HA_STARTED, node));
            case 4 -> add(failoverTime());
            case 5, 6 -> add(new HaScenarioActions.FailoverTime(0), millis, failoverTime());
            case 7 ->
                add(
                        new ScenarioAction.Cut(true, new NetworkPathSelector(ANY, ANY, false, ANY)),
                        millis,
                        new ScenarioAction.Heal());
            case 8 ->
                add(on(MachineVerb.MUX_PAUSED, node), 1 + random.nextInt(3_500), on(MachineVerb.MUX_RESUMED, node));
            case 9 -> shutDownCluster(millis);
            case 10 -> swapGuard(node);
            default -> addFaultOfDevice(node, millis);
        }
    }

    /** The first node gets the vote after a cut, and then loses it to the second, which has missed its changes. */
    private void moveVote(int millis) {
        add(
                new ScenarioAction.Partition(List.of(List.of(1), List.of(2))),
                60_000 + 2 * millis,
                new ScenarioAction.Heal());
        steps.addAfter(random.nextInt(40_000), new QdeviceScenarioActions.CutOff(1, List.of(1)));
    }

    private void shutDownCluster(int millis) {
        add(new HaScenarioActions.ShutDownCluster());
        for (int node = 1; node <= setup.nodes(); node++) {
            steps.addAfter(15_000 + random.nextInt(millis), new ScenarioAction.NodeAction(NodeVerb.START, node));
        }
    }

    private void swapGuard(int node) {
        int chosen = leases.unguarded().isEmpty() ? node : leases.unguarded().getFirst();
        add(on(leases.unguarded().isEmpty() ? MachineVerb.GUARD_REMOVED : MachineVerb.GUARD_INSTALLED, chosen));
        add(
                new ScenarioAction.NodeAction(NodeVerb.KILL, chosen),
                5_000,
                new ScenarioAction.NodeAction(NodeVerb.START, chosen));
    }

    private void addFaultOfDevice(int node, int millis) {
        if (setup.quorum().contains(DEVICE) && random.nextInt(2) == 0) {
            add(
                    new QdeviceScenarioActions.CutOff(1, List.of(node)),
                    millis,
                    new QdeviceScenarioActions.CutOff(1, List.of()));
        } else if (setup.quorum().contains(DEVICE)) {
            add(
                    new QdeviceScenarioActions.ServerProcessAction(1, ProcessLifecycleAction.KILLED),
                    millis,
                    new QdeviceScenarioActions.ServerProcessAction(1, ProcessLifecycleAction.STARTED));
        } else if (leases.hasFenceDevices()) {
            add(on(MachineVerb.FENCE_DEVICE_FAILS, node), millis, on(MachineVerb.FENCE_DEVICE_WORKS, node));
        } else {
            NetworkPathSelector paths = new NetworkPathSelector(node, ANY, false, ANY);
            add(
                    new ScenarioAction.Latency(400 * MS, 400 * MS, paths),
                    millis,
                    new ScenarioAction.ClearPathFaults(paths));
        }
    }

    private ScenarioAction failoverTime() {
        return new HaScenarioActions.FailoverTime(List.of(15, 15, 20, 33, 60).get(random.nextInt(5)));
    }

    private static ScenarioAction on(MachineVerb verb, int node) {
        return new HaScenarioActions.OnMachine(verb, node);
    }

    private void add(ScenarioAction action) {
        steps.addAfter(0, action);
    }

    private void add(ScenarioAction fault, int millis, ScenarioAction cure) {
        add(fault);
        steps.addAfter(millis, cure);
    }
}
