package org.quorate.simulation.scenario;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.simulation.ha.Backup;
import org.quorate.simulation.ha.CallKind;
import org.quorate.simulation.ha.HaMachine;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.ha.LeaseSetup;
import org.quorate.simulation.ha.SimulatedOperator;
import org.quorate.simulation.scenario.HaScenarioActions.MachineVerb;
import org.quorate.simulation.scenario.ScenarioLineReader.NodeNumbers;

/** Reads and writes the lines of a script that concern the HA stack. */
final class HaScenarioSyntax {
    /** The first words of the actions. */
    static final List<String> ACTIONS = List.of(
            "ha",
            "crm",
            "lrm",
            "mux",
            "watchdog",
            "mount",
            "clock",
            "shutdown",
            "reboot",
            "service",
            "migrate",
            "replicas",
            "maintenance",
            "disarm",
            "arm",
            "confirm-off",
            "suspend",
            "system-disk",
            "backup",
            "import",
            "addnode",
            "delnode",
            "rename",
            "remove-qdevice",
            "guard",
            "containment",
            "fence-device",
            "failover-time",
            "shutdown-cluster",
            "heartbeats");

    private static final List<String> ACTIONS_OF_LEASES =
            List.of("guard", "containment", "fence-device", "failover-time", "shutdown-cluster", "heartbeats");

    private static final long SECOND = 1_000_000_000L;
    private static final long LONGEST_STEP_NANOS = 24 * 3600 * SECOND;
    private static final int MOST_SERVICES = 1000;

    private HaScenarioSyntax() {}

    /** Reads a line that begins with {@code ha} or {@code service}. Either one turns HA on. */
    static HaSetup readSetup(ScenarioLineReader line, @Nullable HaSetup before, NodeNumbers nodes)
            throws ScenarioSyntaxException {
        HaSetup setup = Objects.requireNonNullElse(before, HaSetup.DEFAULT);
        if (line.accept("service")) {
            return setup.with(readService(line, setup, nodes));
        }
        line.expect("ha");
        if (line.accept("shutdown")) {
            return setup.withShutdown(line.choice(HaSetup.Shutdown.class, "a shutdown policy"));
        }
        if (line.accept("locks")) {
            line.expect("wall-clock");
            return setup.withWallClockLocks();
        }
        LeaseSetup leases = Objects.requireNonNullElse(setup.leases(), LeaseSetup.DEFAULT);
        if (line.accept("leases")) {
            return setup.withLeases(leases);
        }
        if (line.accept("no-guards")) {
            return setup.withLeases(null);
        }
        if (line.accept("lease-in-vms")) {
            return setup.withLeases(leases.neverPaused());
        }
        if (line.accept("no-guard")) {
            return setup.withLeases(leases.withoutGuardOn(line.node(nodes)));
        }
        if (line.accept("fence-devices")) {
            return setup.withLeases(leases.withFenceDevices());
        }
        if (line.accept("virtual-machines")) {
            return setup.withLeases(leases.onVirtualMachines());
        }
        return setup.withPolicy(
                line.choice(
                        HaPolicy.class,
                        "shutdown, locks, leases, no-guard, no-guards, fence-devices, virtual-machines, lease-in-vms, or a fencing policy"));
    }

    private static HaSetup.Service readService(ScenarioLineReader line, HaSetup setup, NodeNumbers nodes)
            throws ScenarioSyntaxException {
        String id = line.peek();
        if (!HaSetup.Service.isId(id)) {
            throw line.error("expected a service such as vm:100 or systemd:web.service, found '" + id + "'");
        }
        if (setup.has(id)) {
            throw line.error("the service " + id + " is declared twice");
        }
        if (setup.services().size() == MOST_SERVICES) {
            throw line.error("a script can have at most " + MOST_SERVICES + " services");
        }
        line.expect(id);
        line.expect("on");
        int node = line.node(nodes);
        boolean isManaged = !line.accept("unmanaged");
        OnIsolation onIsolation = line.accept("on-isolation")
                ? line.choice(OnIsolation.class, "what the guard does with the service")
                : OnIsolation.AUTO;
        return new HaSetup.Service(id, node, isManaged, onIsolation, !line.accept("unpausable"));
    }

    static String text(HaSetup setup) {
        StringBuilder text = new StringBuilder("ha " + ScenarioKeywords.of(setup.policy()) + "\n");
        if (setup.wallClockLocks()) {
            text.append("ha locks wall-clock\n");
        }
        if (setup.shutdown() != HaSetup.DEFAULT.shutdown()) {
            text.append("ha shutdown " + ScenarioKeywords.of(setup.shutdown()) + "\n");
        }
        LeaseSetup leases = setup.leases();
        if (leases == null) {
            text.append("ha no-guards\n");
        } else {
            text.append(leases.hasFenceDevices() ? "ha fence-devices\n" : "");
            text.append(leases.isNeverPaused() ? "ha lease-in-vms\n" : "");
            text.append(leases.isVirtual() ? "ha virtual-machines\n" : "");
            leases.unguarded().forEach(node -> text.append("ha no-guard " + node + "\n"));
        }
        for (HaSetup.Service service : setup.services()) {
            text.append("service " + service.id() + " on " + service.nodeId())
                    .append(service.isManaged() ? "" : " unmanaged")
                    .append(
                            service.onIsolation() == OnIsolation.AUTO
                                    ? ""
                                    : " on-isolation " + ScenarioKeywords.of(service.onIsolation()))
                    .append(service.isPausable() ? "\n" : " unpausable\n");
        }
        return text.toString();
    }

    static boolean needsGuards(ScenarioAction action) {
        return ACTIONS_OF_LEASES.contains(action.text().split(" ", 2)[0]);
    }

    /** Reads an action that begins with one of {@link #ACTIONS}. */
    static ScenarioAction readAction(ScenarioLineReader line, @Nullable HaSetup given, NodeNumbers nodes)
            throws ScenarioSyntaxException {
        HaSetup setup = required(line, given);
        if (setup.leases() == null && ACTIONS_OF_LEASES.contains(line.peek())) {
            throw line.error("'" + line.peek() + "' needs guards, which 'ha no-guards' and 'ha proxmox' remove");
        }
        String verb = line.word("an action");
        return switch (verb) {
            case "shutdown-cluster" -> new HaScenarioActions.ShutDownCluster();
            case "failover-time" ->
                new HaScenarioActions.FailoverTime(
                        line.accept("off")
                                ? 0
                                : line.accept("default")
                                        ? LeaseTimes.DEFAULT_FAILOVER_SECONDS
                                        : line.number(
                                                "off, default or a number of seconds",
                                                LeaseTimes.MIN_FAILOVER_SECONDS,
                                                LeaseTimes.MAX_FAILOVER_SECONDS));
            case "containment" -> {
                int node = line.node(nodes);
                line.expect("takes");
                yield new HaScenarioActions.SlowContainment(node, line.duration("a time"));
            }
            case "heartbeats" -> {
                boolean cut = line.accept("cut");
                if (!cut && !line.accept("join")) {
                    throw line.error("expected 'cut' or 'join'");
                }
                yield new HaScenarioActions.HeartbeatCut(cut, NetworkPathSelector.read(line, nodes));
            }
            case "suspend" -> {
                int node = line.node(nodes);
                line.expect("for");
                yield new HaScenarioActions.Suspend(node, line.duration("a time"), !line.accept("uncounted"));
            }
            case "backup" -> new HaScenarioActions.TakeBackup();
            case "import" -> new HaScenarioActions.Import(line.choice(Backup.Scope.class, "which files come back"));
            case "remove-qdevice" -> new HaScenarioActions.RemoveDevice();
            case "arm" -> new HaScenarioActions.Arm();
            case "disarm" ->
                new HaScenarioActions.Disarm(line.choice(SimulatedOperator.DisarmMode.class, "a resource mode"));
            case "service" ->
                new HaScenarioActions.OnService(
                        serviceId(line, setup),
                        line.choice(HaScenarioActions.ServiceVerb.class, "what happens to the service"));
            case "migrate" -> {
                String id = serviceId(line, setup);
                line.expect("to");
                yield new HaScenarioActions.Migrate(id, line.node(nodes));
            }
            case "replicas" -> {
                String id = serviceId(line, setup);
                if (line.accept("fresh")) {
                    yield new HaScenarioActions.Replicas(id, List.of());
                }
                line.expect("overdue");
                line.expect("on");
                yield new HaScenarioActions.Replicas(id, line.nodes(nodes));
            }
            case "watchdog" -> {
                int node = line.node(nodes);
                line.expect("late");
                line.expect("by");
                yield new HaScenarioActions.LateWatchdog(node, line.duration("a time"));
            }
            case "clock" -> clockStep(line, line.node(nodes));
            default -> onMachine(line, verb, line.node(nodes));
        };
    }

    private static ScenarioAction clockStep(ScenarioLineReader line, int node) throws ScenarioSyntaxException {
        boolean isBack = line.accept("back");
        if (!isBack && !line.accept("forward")) {
            throw line.error("expected 'forward by' or 'back by'");
        }
        line.expect("by");
        ScenarioSyntaxException outOfRange = line.error("a clock is stepped by whole seconds, from 1s to 24h");
        long nanos = line.duration("a time");
        if (nanos % SECOND != 0 || nanos == 0 || nanos > LONGEST_STEP_NANOS) {
            throw outOfRange;
        }
        return new HaScenarioActions.ClockStep(node, (int) (isBack ? -nanos / SECOND : nanos / SECOND));
    }

    private static ScenarioAction onMachine(ScenarioLineReader line, String first, int node)
            throws ScenarioSyntaxException {
        HaMachine.Daemon daemon =
                ScenarioKeywords.find(HaMachine.Daemon.class, first).orElse(null);
        if (daemon != null && line.accept("pauses")) {
            line.expect("before");
            return new HaScenarioActions.PauseBefore(
                    daemon, node, line.choice(CallKind.class, "a kind of call"), line.number("a count", 1, 10_000));
        }
        List<MachineVerb> verbs = Arrays.stream(MachineVerb.values())
                .filter(verb -> verb.first.equals(first))
                .toList();
        for (MachineVerb verb : verbs) {
            if (verb.last.isEmpty() || line.accept(verb.last)) {
                return new HaScenarioActions.OnMachine(verb, node);
            }
        }
        throw line.error("expected one of "
                + verbs.stream().map(verb -> verb.last).collect(Collectors.joining(", "))
                + (daemon == null ? "" : ", pauses before")
                + (line.isAtEnd() ? "" : ", found '" + line.peek() + "'"));
    }

    /** Reads a condition that begins with {@code service} or {@code resets}. */
    static ScenarioAssertion readCondition(ScenarioLineReader line, @Nullable HaSetup given, NodeNumbers nodes)
            throws ScenarioSyntaxException {
        HaSetup setup = required(line, given);
        if (line.accept("resets")) {
            return new ScenarioAssertion.Resets(line.number("a number of resets", 0, Integer.MAX_VALUE));
        }
        line.expect("service");
        String id = serviceId(line, setup);
        if (line.accept("down")) {
            return new ScenarioAssertion.ServiceOn(id, List.of());
        }
        if (!line.accept("on")) {
            throw line.error("expected 'down', or 'on' and a list of nodes");
        }
        return new ScenarioAssertion.ServiceOn(id, line.nodes(nodes));
    }

    private static HaSetup required(ScenarioLineReader line, @Nullable HaSetup setup) throws ScenarioSyntaxException {
        if (setup == null) {
            throw line.error("'" + line.peek()
                    + "' needs the HA stack; declare a service first, such as 'service vm:100 on 1', or use --ha");
        }
        return setup;
    }

    private static String serviceId(ScenarioLineReader line, HaSetup setup) throws ScenarioSyntaxException {
        if (!setup.has(line.peek())) {
            throw line.error("there is no service '" + line.peek() + "'; the script has "
                    + (setup.services().isEmpty()
                            ? "none"
                            : setup.services().stream().map(HaSetup.Service::id).collect(Collectors.joining(", "))));
        }
        return line.word("a service");
    }
}
