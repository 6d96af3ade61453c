package org.quorate.simulation.scenario;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.quorate.base.RandomSource;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.simulation.device.ProcessLifecycleAction;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.ha.LeaseSetup;
import org.quorate.simulation.scenario.HaScenarioActions.MachineVerb;
import org.quorate.simulation.scenario.ScenarioAction.NodeVerb;

/** Draws what {@link RandomHaScenario} adds to a cluster with guards. */
final class RandomLeaseActions {
    private static final long MS = 1_000_000;
    private static final int ANY = NetworkPathSelector.ANY;
    static final String DEVICE = "device.model: net";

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
    private final boolean keepsDefaults;

    RandomLeaseActions(
            ScenarioSetup setup, LeaseSetup leases, RandomSource random, Steps steps, boolean keepsDefaults) {
        this.keepsDefaults = keepsDefaults;
        this.setup = setup;
        this.leases = leases;
        this.random = random;
        this.steps = steps;
    }

    /** Gives a cluster guards, and two nodes a QDevice or {@code two_node}. */
    static ScenarioSetup addGuards(ScenarioSetup plain, RandomSource random, boolean keepsDefaults) {
        ScenarioSetup setup = plain;
        boolean isTwoNode = plain.nodes() == 2 && random.nextInt(5) < 2;
        if (isTwoNode) {
            setup = setup.withQuorum("two_node: 1");
            setup = random.nextInt(3) == 0 ? setup.withQuorum("wait_for_all: 0") : setup;
        } else if (plain.nodes() == 2) {
            setup = setup.withQuorum(DEVICE)
                    .withQuorum("device.votes: 1")
                    .withQuorum("device.net.host: first")
                    .withQuorum("device.net.algorithm: ffsplit");
            setup = random.nextInt(4) == 0 ? setup.withTotem("token: 10000") : setup;
        }
        LeaseSetup leases = LeaseSetup.DEFAULT;
        leases = random.nextInt(8) < (isTwoNode ? 6 : 1) ? leases.withFenceDevices() : leases;
        leases = random.nextInt(25) == 0 && !keepsDefaults
                ? leases.withoutGuardOn(1 + random.nextInt(plain.nodes()))
                : leases;
        HaSetup ha = requireNonNull(plain.ha());
        List<HaSetup.Service> services = ha.services().stream()
                .map(each -> new HaSetup.Service(
                        each.id(), each.nodeId(), each.isManaged(), onIsolation(random), random.nextInt(3) > 0))
                .toList();
        return setup.withHa(ha.withServices(services).withLeases(leases));
    }

    private static OnIsolation onIsolation(RandomSource random) {
        int kind = random.nextInt(10);
        return kind == 0
                ? OnIsolation.RESET
                : kind < 3 ? OnIsolation.FREEZE : kind < 4 ? OnIsolation.KILL : OnIsolation.AUTO;
    }

    /** Adds what holds from the beginning: the errors of the clocks, slow containments, and the failover time. */
    void addConditions(boolean isHasty) {
        boolean drifts = random.nextInt(2) == 0;
        for (int node = 1; node <= setup.nodes(); node++) {
            if (drifts) {
                add(new ScenarioAction.ClockDrift(node, random.nextInt(2) == 0 ? MOST_DRIFT_PPM : -MOST_DRIFT_PPM));
            }
            if (random.nextInt(6) == 0) {
                add(new HaScenarioActions.SlowContainment(node, (1_000 + random.nextInt(15_000)) * MS));
            }
        }
        if (isHasty) {
            add(new HaScenarioActions.FailoverTime(random.nextInt(3) == 0 ? 15 : 20));
        }
    }

    /** Adds a fault or a command that mostly concerns this node, and its cure after this time if it has one. */
    void add(int node, int millis) {
        if (setup.quorum().contains(DEVICE) && random.nextInt(3) == 0) {
            moveVote(millis);
            return;
        }
        // The last cases change the settings, or are commands that Proxmox does not have.
        switch (random.nextInt(keepsDefaults ? 10 : 16)) {
            case 0, 1 -> add(on(MachineVerb.GUARD_UPGRADED, node));
            case 2 ->
                add(
                        on(keepsDefaults || millis % 2 == 0 ? MachineVerb.HA_RELEASED : MachineVerb.HA_STOPPED, node),
                        millis,
                        on(MachineVerb.HA_STARTED, node));
            case 3, 4 -> add(new ScenarioAction.Cut(true, NetworkPathSelector.ALL), millis, new ScenarioAction.Heal());
            case 5 ->
                add(
                        on(MachineVerb.MUX_PAUSED, node),
                        1 + random.nextInt(random.nextInt(2) == 0 ? 3_500 : 8_000),
                        on(MachineVerb.MUX_RESUMED, node));
            case 6 -> addFaultOfDevice(node, millis);
            case 7, 8, 9 -> cutHeartbeats(node, 3 * millis);
            case 10 -> add(on(MachineVerb.GUARD_RESTARTED, node));
            case 11 -> add(failoverTime());
            case 12, 13 -> add(new HaScenarioActions.FailoverTime(0), millis, failoverTime());
            case 14 -> shutDownCluster(millis);
            default -> swapGuard(node);
        }
    }

    private void cutHeartbeats(int node, int millis) {
        NetworkPathSelector from = new NetworkPathSelector(node, ANY, false, ANY);
        NetworkPathSelector to = new NetworkPathSelector(ANY, node, false, ANY);
        List<NetworkPathSelector> chosen = switch (random.nextInt(6)) {
            case 0 -> List.of(from);
            case 1 -> List.of(to);
            case 2 -> List.of(from, to);
            case 3 -> List.of(new NetworkPathSelector(node, 1 + node % setup.nodes(), false, ANY));
            default -> List.of(NetworkPathSelector.ALL);
        };
        chosen.forEach(paths -> add(
                new HaScenarioActions.HeartbeatCut(true, paths),
                millis,
                new HaScenarioActions.HeartbeatCut(false, paths)));
    }

    /** The first node gets the vote after a cut, and then loses it to the second, which has missed its changes. */
    private void moveVote(int millis) {
        add(
                new ScenarioAction.Partition(List.of(List.of(1), List.of(2))),
                60_000 + 2 * millis,
                new ScenarioAction.Heal());
        steps.addAfter(random.nextInt(40_000), new QdeviceScenarioActions.CutOff(1, List.of(1)));
    }

    /** Half of the time, a UPS tells each node directly, also one without quorum. */
    private void shutDownCluster(int millis) {
        add(new HaScenarioActions.ShutDownCluster());
        for (int node = 1; node <= setup.nodes(); node++) {
            if (millis % 2 == 0) {
                add(on(MachineVerb.JOIN_SHUTDOWN, node));
            }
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
        return new HaScenarioActions.FailoverTime(
                List.of(15, 20, 33, 60, LeaseTimes.DEFAULT_FAILOVER_SECONDS).get(random.nextInt(5)));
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
