package org.quorate.simulation.scenario;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.simulation.ha.CallKind;
import org.quorate.simulation.ha.HaMachine;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.ha.SimulatedOperator;
import org.quorate.simulation.scenario.HaScenarioActions.MachineVerb;
import org.quorate.simulation.scenario.HaScenarioActions.ServiceVerb;
import org.quorate.simulation.scenario.ScenarioAction.FilesVerb;
import org.quorate.simulation.scenario.ScenarioAction.NodeVerb;

/**
 * Generates faults and operator actions for a cluster with HA services. They come in bursts that mostly hit one node,
 * because fencing goes wrong when a fault meets a change that is under way. Faults last up to several lock lifetimes.
 * None of them breaks an assumption of the safe policy.
 */
public final class RandomHaScenario {
    private static final long MS = 1_000_000;

    /** Long enough for a fault to lead to a takeover while it lasts. */
    static final int TAKEOVER_MILLIS = 150_000;

    final RandomSource random;

    /** Draws what coincides with a fault. It is separate, so that the faults of a seed do not depend on it. */
    private final RandomSource coincidences;

    final ScenarioSetup setup;
    final List<HaSetup.Service> services;
    private final List<ScenarioStep> steps = new ArrayList<>();
    private final int drainedNode;
    private final boolean isCompared;
    private final boolean isHasty;
    final @Nullable RandomLeaseActions leaseActions;
    long atMillis;
    private int victim;

    RandomHaScenario(ScenarioSetup setup, boolean keepsDefaults, boolean isHasty) {
        HaSetup ha = requireNonNull(setup.ha());
        this.setup = setup;
        this.isHasty = isHasty;
        services = ha.services();
        random = RandomSource.seeded(setup.seed() ^ 0x6861L);
        coincidences = RandomSource.seeded(setup.seed() ^ 0x636fL);
        drainedNode = anyNode();
        isCompared = keepsDefaults;
        leaseActions = ha.leases() == null
                ? null
                : new RandomLeaseActions(setup, ha.leases(), random, this::addAfter, keepsDefaults);
    }

    /**
     * Generates bursts for a given cluster, and repairs everything at the end.
     *
     * @param setup its nodes are 1 to n, and it has at least one service
     * @throws IllegalArgumentException if it has no service
     */
    public static Scenario of(ScenarioSetup setup, long durationNanos) {
        HaSetup ha = setup.ha();
        if (ha == null || ha.services().isEmpty()) {
            throw new IllegalArgumentException("random HA faults need a service");
        }
        RandomHaScenario drawn = new RandomHaScenario(setup, false, false);
        for (drawn.atMillis = 45_000; drawn.atMillis * MS < durationNanos; drawn.atMillis += TAKEOVER_MILLIS) {
            drawn.addBurst();
        }
        return drawn.endAt(durationNanos / MS, true);
    }

    /** Faults that have not been cured by then either last, or are repaired. */
    Scenario endAt(long millis, boolean isRepaired) {
        steps.removeIf(step -> step.atNanos() >= millis * MS);
        if (isRepaired) {
            steps.add(new ScenarioStep(millis * MS, new ScenarioAction.Repair()));
        }
        return new Scenario(setup, steps, millis * MS);
    }

    void addBurst() {
        victim = random.nextInt(2) == 0 ? oneOf(services).nodeId() : anyNode();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            if (leaseActions != null && random.nextInt(4) == 0) {
                leaseActions.add(node(), span());
            } else if (left > 1 && random.nextInt(2) == 0) {
                addOperatorAction();
            } else {
                addFault();
            }
            atMillis += random.nextInt(oneOf(
                    leaseActions == null
                            ? List.of(1_000, 12_000, 25_000, 70_000)
                            : List.of(1_000, 8_000, 12_000, 25_000)));
        }
    }

    private void addOperatorAction() {
        int node = node();
        String service = oneOf(services).id();
        switch (random.nextInt(11)) {
            case 0, 1 -> addServices();
            case 2 ->
                add(
                        new HaScenarioActions.OnService(service, ServiceVerb.IGNORED),
                        new HaScenarioActions.OnService(service, ServiceVerb.MANAGED));
            case 3, 4, 5 -> migrate();
            case 6 -> add(on(MachineVerb.MAINTENANCE_ON, drainedNode), on(MachineVerb.MAINTENANCE_OFF, drainedNode));
            case 7 -> add(on(MachineVerb.HA_RESTARTED, node));
            case 8 -> add(on(oneOf(List.of(MachineVerb.SHUTDOWN, MachineVerb.REBOOT)), node), on(NodeVerb.START, node));
            case 9 ->
                add(
                        new HaScenarioActions.Disarm(oneOf(List.of(SimulatedOperator.DisarmMode.values()))),
                        new HaScenarioActions.Arm());
            default -> add(new HaScenarioActions.OnService(service, ServiceVerb.CRASHES));
        }
    }

    /** Adds the services that are not managed from the beginning. Some of them no longer run by then. */
    private void addServices() {
        for (HaSetup.Service service : services) {
            if (!service.isManaged()) {
                if (random.nextInt(3) == 0) {
                    add(new HaScenarioActions.OnService(service.id(), ServiceVerb.CRASHES));
                }
                add(new HaScenarioActions.OnService(service.id(), ServiceVerb.MANAGED));
                victim = random.nextInt(2) == 0 ? service.nodeId() : victim;
            }
        }
    }

    /** Moves a service, and aims the next faults at the time of the move and at one of its likely ends. */
    private void migrate() {
        HaSetup.Service service = oneOf(services);
        int target = 1 + (service.nodeId() + random.nextInt(Math.max(1, setup.nodes() - 1))) % setup.nodes();
        add(new HaScenarioActions.Migrate(service.id(), target));
        victim = random.nextInt(3) == 0 ? target : service.nodeId();
        atMillis += random.nextInt(15_000);
    }

    private void addFault() {
        int node = node();
        switch (random.nextInt(21)) {
            case 0, 1, 2, 3 -> isolate(node);
            case 4 -> add(new ScenarioAction.Cut(true, oneWay(node)), new ScenarioAction.Heal());
            case 5, 6, 7 -> powerOff(node);
            case 8 -> add(on(oneOf(List.of(NodeVerb.CRASH, NodeVerb.LEAVE)), node), on(NodeVerb.START, node));
            case 9 -> add(on(NodeVerb.PAUSE, node), on(NodeVerb.RESUME, node));
            case 10 -> add(on(FilesVerb.KILLED, node), on(FilesVerb.STARTED, node));
            case 11 -> add(on(FilesVerb.PAUSED, node), on(FilesVerb.RESUMED, node));
            case 12 -> add(on(MachineVerb.MOUNT_HANGS, node), on(MachineVerb.MOUNT_RESPONDS, node));
            case 13 -> add(on(MachineVerb.HA_KILLED, node), on(MachineVerb.HA_STARTED, node));
            case 14 -> {
                boolean isKilled = random.nextInt(2) == 0;
                add(
                        on(isKilled ? MachineVerb.MUX_KILLED : MachineVerb.MUX_PAUSED, node),
                        on(isKilled ? MachineVerb.MUX_STARTED : MachineVerb.MUX_RESUMED, node));
            }
            case 15, 16 -> pause(HaMachine.Daemon.LRM, node, MachineVerb.LRM_RESUMED);
            case 17 -> pause(HaMachine.Daemon.CRM, node, MachineVerb.CRM_RESUMED);
            case 18 -> add(on(MachineVerb.SYSTEM_DISK_FAILS, node), on(FilesVerb.STARTED, node));
            default -> stepClocks();
        }
    }

    /**
     * Proxmox's policy fails if a service is added, or the clocks jump, between a node's isolation and its reset. Independent faults
     * rarely hit that minute.
     */
    private void addCoincidence(int isolated) {
        int delayMillis = 10_000 + coincidences.nextInt(20_000);
        switch (coincidences.nextInt(4)) {
            case 0 ->
                services.stream()
                        .filter(service -> !service.isManaged() && service.nodeId() == isolated)
                        .forEach(service -> addAfter(
                                delayMillis, new HaScenarioActions.OnService(service.id(), ServiceVerb.MANAGED)));
            case 1 -> {
                // This is nearly the lifetime of a lock, so that only the locks of the isolated node expire.
                int seconds = 80 + coincidences.nextInt(35);
                IntStream.rangeClosed(1, setup.nodes())
                        .forEach(node -> addAfter(delayMillis, new HaScenarioActions.ClockStep(node, seconds)));
            }
            default -> {}
        }
    }

    private void isolate(int node) {
        int companion = setup.nodes() > 3 && random.nextInt(2) == 0 ? anyNode() : node;
        List<Integer> few =
                IntStream.of(node, companion).distinct().sorted().boxed().toList();
        List<Integer> rest = IntStream.rangeClosed(1, setup.nodes())
                .boxed()
                .filter(id -> !few.contains(id))
                .toList();
        add(
                new ScenarioAction.Partition(rest.isEmpty() ? List.of(few) : List.of(few, rest)),
                new ScenarioAction.Heal());
        addCoincidence(node);
        if (random.nextInt(4) == 0) {
            addAfter(10_000 + random.nextInt(60_000), new ScenarioAction.ExpectedVotes(few.size(), node));
        } else if (random.nextInt(4) == 0) {
            // The operator does what the status advises: pulls the plug, confirms that, and later repairs the node.
            int offMillis = span();
            int backMillis = offMillis + span();
            addAfter(offMillis, on(NodeVerb.KILL, node));
            addAfter(offMillis + 1, on(MachineVerb.CONFIRM_OFF, node));
            addAfter(backMillis, new ScenarioAction.Heal());
            addAfter(backMillis + 1, on(NodeVerb.START, node));
            atMillis += offMillis;
        }
    }

    private NetworkPathSelector oneWay(int node) {
        int any = NetworkPathSelector.ANY;
        return switch (random.nextInt(3)) {
            case 0 -> new NetworkPathSelector(node, any, false, any);
            case 1 -> new NetworkPathSelector(any, node, false, any);
            default -> new NetworkPathSelector(node, 1 + node % setup.nodes(), false, any);
        };
    }

    private void powerOff(int node) {
        add(on(NodeVerb.KILL, node), on(NodeVerb.START, node));
        if (random.nextInt(3) == 0) {
            addAfter(span(), on(MachineVerb.CONFIRM_OFF, node));
        }
    }

    private void pause(HaMachine.Daemon daemon, int node, MachineVerb cure) {
        CallKind kind = oneOf(List.of(CallKind.values()));
        int count = 1 + random.nextInt(kind == CallKind.CALL || kind == CallKind.CLOCK ? 40 : 2);
        // The two policies make different calls, so only the next call is the same moment in both.
        add(
                new HaScenarioActions.PauseBefore(
                        daemon, node, isCompared ? CallKind.CALL : kind, isCompared ? 1 : count),
                on(cure, node));
    }

    /** A time server that is wrong steps all clocks at once. */
    private void stepClocks() {
        int seconds = (1 + random.nextInt(oneOf(List.of(30, 200, 4000)))) * (random.nextInt(3) == 0 ? -1 : 1);
        IntStream nodes = random.nextInt(2) == 0 ? IntStream.of(anyNode()) : IntStream.rangeClosed(1, setup.nodes());
        nodes.forEach(node -> add(new HaScenarioActions.ClockStep(node, seconds)));
    }

    private static ScenarioAction on(MachineVerb verb, int node) {
        return new HaScenarioActions.OnMachine(verb, node);
    }

    private static ScenarioAction on(NodeVerb verb, int node) {
        return new ScenarioAction.NodeAction(verb, node);
    }

    private static ScenarioAction on(FilesVerb verb, int node) {
        return new ScenarioAction.FileSystemAction(node, verb);
    }

    private void add(ScenarioAction action) {
        addAfter(0, action);
    }

    private void add(ScenarioAction fault, ScenarioAction cure) {
        add(fault);
        addAfter(span(), cure);
    }

    void addAfter(int millis, ScenarioAction action) {
        steps.add(new ScenarioStep((atMillis + millis) * MS, action));
    }

    /** Returns a random duration in ms, on the scale of a round, the watchdog, a lock or a whole failover. */
    private int span() {
        return 1
                + random.nextInt(oneOf(
                        leaseActions == null
                                ? List.of(15_000, 80_000, 160_000, 600_000)
                                : isHasty
                                        ? List.of(8_000, 25_000, 50_000, 120_000)
                                        : List.of(15_000, 60_000, 120_000, 300_000)));
    }

    private int node() {
        return random.nextInt(3) == 0 ? anyNode() : victim;
    }

    private int anyNode() {
        return 1 + random.nextInt(setup.nodes());
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
