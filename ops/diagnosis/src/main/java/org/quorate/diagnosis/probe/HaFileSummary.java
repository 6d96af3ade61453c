package org.quorate.diagnosis.probe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaLeaseFacts;
import org.quorate.diagnosis.fact.HaRuleFacts;
import org.quorate.diagnosis.fact.HaServiceDetails;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.config.FenceTopology;
import org.quorate.ha.config.Groups;
import org.quorate.ha.config.HealthCheck;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.Rule;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.config.ServiceOptions;
import org.quorate.ha.config.StartOrder;
import org.quorate.ha.placement.RuleChecks;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.GuestReport;
import org.quorate.ha.status.LeaseReport;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.LrmStatusJson;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.PveStore;
import org.quorate.host.FenceAgentSuitability;

/** Turns the contents of the HA files into facts, with the manager's own parsers. A file that cannot be parsed counts as missing. */
final class HaFileSummary {
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_PROBLEM_LENGTH = 300;

    /** The limit for the conflicts of a rule and for the failures of a service, which keeps the facts small. */
    private static final int MAX_REASONS = 5;

    private final Map<String, String> files;
    private final ConfigurationReader configuration;
    private final List<String> problems = new ArrayList<>();
    private final SortedMap<String, Resource> resources;
    private final ClusterOptions options;
    private final ManagerStatus manager;
    private final SectionFile rules;
    private final SortedMap<String, List<String>> conflicts;
    private final SortedMap<String, LrmStatus> lrms = new TreeMap<>();

    /**
     * Parses the files.
     *
     * @param files the contents by their paths below the mount
     * @param listedNodes the names in the node list
     */
    HaFileSummary(Map<String, String> files, Collection<String> listedNodes) {
        this.files = files;
        configuration = new ConfigurationReader(path -> files.getOrDefault(path, ""), _ -> {});
        problems.addAll(configuration.problems());
        SectionFile optionsFile = configuration.read(SectionFormat.OPTIONS);
        options = ClusterOptions.of(optionsFile);
        resources = Resources.of(
                        configuration.read(SectionFormat.RESOURCES),
                        configuration.read(SectionFormat.UNITS),
                        optionsFile,
                        Map.of())
                .bySid();
        manager = parse(PveStore.MANAGER_STATUS, ManagerStatusJson::parse, new ManagerStatus());
        SortedSet<String> nodes = new TreeSet<>(listedNodes);
        manager.nodes.forEach((name, state) -> {
            if (state != NodeState.GONE) {
                nodes.add(name);
            }
        });
        nodes.forEach(
                name -> lrms.put(name, parse(PveStore.lrmStatusPath(name), LrmStatusJson::parse, LrmStatus.MISSING)));
        rules = new Groups(configuration.read(SectionFormat.GROUPS))
                .impliedRules(configuration.read(SectionFormat.RULES), resources.values());
        conflicts = RuleChecks.findings(
                new StartOrder(resources).withImpliedRules(Rule.enabledIn(rules)),
                manager.nodes.isEmpty() ? nodes : manager.nodes.keySet());
        conflicts.forEach(
                (rule, reasons) -> problems.add("the rule '" + rule + "' is dropped: " + String.join("; ", reasons)));
    }

    private <T> T parse(String path, Function<String, T> parser, T missing) {
        String text = files.get(path);
        try {
            return text == null ? missing : parser.apply(text);
        } catch (HaException malformed) {
            problems.add(path + " cannot be read: " + malformed.getMessage());
            return missing;
        }
    }

    private List<HaRuleFacts> rules(List<HaClusterState.Service> listed) {
        Set<String> ids = listed.stream().map(HaClusterState.Service::id).collect(Collectors.toSet());
        return rules.sections().stream()
                .limit(HaClusterState.MAX_SERVICES)
                .map(section -> rule(section, ids))
                .toList();
    }

    private HaRuleFacts rule(Section section, Set<String> listed) {
        Rule rule = Rule.of(section);
        return new HaRuleFacts(
                rule.id(),
                section.type(),
                rule.resources().stream().filter(listed::contains).toList(),
                rule instanceof Rule.NodeAffinity affinity ? affinity.priorities() : Map.of(),
                rule.positive(),
                section.flag("strict", false),
                section.get("disable").isPresent(),
                UnitLog.quote(section.get("comment").orElse("")),
                conflicts.getOrDefault(rule.id(), List.of()).stream()
                        .distinct()
                        .limit(MAX_REASONS)
                        .toList());
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_PROBLEM_LENGTH)).strip();
    }

    /** Returns why Quorate's LRM on that node has reported no watchdog, or an empty string. */
    String watchdogProblem(String node) {
        GuardReport guard = lrms.getOrDefault(node, LrmStatus.MISSING).guard();
        if (guard == null || guard.hasWatchdog()) {
            return "";
        }
        return guard.lease() == null
                ? "its LRM cannot connect to the guard"
                : "its guard runs without a watchdog device";
    }

    /** Returns the state, or nothing if there is neither a service nor a damaged section that may be one. */
    Optional<HaClusterState> state(long configuredMs) {
        if (resources.isEmpty()
                && configuration.read(SectionFormat.RESOURCES).isIntact()
                && configuration.read(SectionFormat.UNITS).isIntact()) {
            return Optional.empty();
        }
        List<HaClusterState.Service> services =
                resources.values().stream().map(this::service).toList();
        Map<String, Integer> states = new TreeMap<>();
        services.forEach(service -> states.merge(service.state(), 1, Integer::sum));
        List<HaClusterState.Service> listed = services.stream()
                .sorted(Comparator.comparingInt(service -> service.isInTrouble() ? 0 : service.isAsRequested() ? 2 : 1))
                .limit(HaClusterState.MAX_SERVICES)
                .toList();
        FencingReport fencing = manager.fencing;
        return Optional.of(new HaClusterState(
                configuredMs,
                Objects.requireNonNullElse(manager.masterNode, ""),
                1000 * Objects.requireNonNullElse(manager.timestamp, 0L),
                fencing != null,
                manager.disarm == null ? "" : manager.disarm.state(),
                fencing == null ? "" : fencing.relaxation().reason(),
                lrms.entrySet().stream()
                        .map(each -> node(each.getKey(), each.getValue()))
                        .toList(),
                states,
                (int) resources.values().stream()
                        .filter(each -> each.isManaged() && ServiceIds.isHostService(each.sid()))
                        .count(),
                listed,
                problems.stream()
                        .limit(MAX_PROBLEMS)
                        .map(HaFileSummary::shortened)
                        .toList(),
                leases(fencing),
                rules(listed),
                manager.notUnderstood.stream()
                        .map(each -> new HaClusterState.Ignored(
                                1000 * each.atSeconds(), each.text() + "; " + each.outcome()))
                        .toList()));
    }

    ManagerStatus managerStatus() {
        return manager;
    }

    private @Nullable HaLeaseFacts leases(@Nullable FencingReport fencing) {
        if (lrms.values().stream().allMatch(lrm -> guard(lrm.guard()) == null)) {
            return null;
        }
        return new HaLeaseFacts(
                options.failoverSeconds(),
                options.port(),
                options.leasesInVirtualMachines(),
                fencing != null && fencing.isReplaceable(),
                fencing != null && fencing.relaxation() == QuorumRelaxation.TWO_NODE);
    }

    private static @Nullable HaGuardFacts guard(@Nullable GuardReport report) {
        LeaseReport lease = report == null ? null : report.lease();
        if (report == null || lease == null) {
            return null;
        }
        Map<String, String> storage = new TreeMap<>();
        lease.pausableOnSharedStorage().entrySet().stream()
                .limit(MAX_PROBLEMS)
                .forEach(each -> storage.put(each.getKey(), each.getValue()));
        return new HaGuardFacts(
                report.state().isLeased(),
                lease.obstacle().word(),
                report.canRunServices(),
                lease.isVirtual(),
                lease.hasFenceDevice(),
                lease.isDetached(),
                List.copyOf(lease.unreachable()),
                storage);
    }

    private HaClusterState.Service service(Resource resource) {
        ServiceEntry entry = manager.services.get(resource.sid());
        String requested = resource.state().word();
        return entry == null
                ? new HaClusterState.Service(
                        resource.sid(),
                        "",
                        resource.isManaged() ? HaClusterState.Service.QUEUED : HaClusterState.Service.IGNORED,
                        requested,
                        false,
                        "",
                        details(resource, null))
                : new HaClusterState.Service(
                        resource.sid(),
                        entry.node,
                        Objects.requireNonNullElse(
                                entry.unknownState, entry.shownState().word()),
                        requested,
                        entry.running,
                        Objects.requireNonNullElse(entry.target, ""),
                        details(resource, entry));
    }

    private HaServiceDetails details(Resource resource, @Nullable ServiceEntry entry) {
        ServiceOptions own = resource.options();
        return new HaServiceDetails(
                own.after(),
                own.agent(),
                describe(own.check()),
                own.readySeconds(),
                resource.maxRelocate(),
                failures(resource.sid(), entry),
                entry == null ? List.of() : entry.failedNodes,
                entry != null && entry.isFailing,
                entry != null && entry.runState == RunState.PROBING && manager.fencing != null
                        ? List.copyOf(manager.fencing.unprobed())
                        : List.of(),
                entry == null ? "" : UnitLog.quote(guest(resource.sid(), entry).staleLock()),
                entry == null ? "" : entry.hold);
    }

    private GuestReport guest(String sid, ServiceEntry entry) {
        return lrms.getOrDefault(entry.node, LrmStatus.MISSING).guest(sid);
    }

    /** A command or a query can contain a password, and every local user can read the facts. */
    private static String describe(@Nullable HealthCheck check) {
        return switch (check) {
            case null -> "";
            case HealthCheck.Command _ -> "exec";
            case HealthCheck.GuestAgent _ -> HealthCheck.GuestAgent.WORD;
            case HealthCheck.Tcp tcp -> "tcp:" + tcp.host() + ':' + tcp.port();
            case HealthCheck.Http http -> UnitLog.quote(http.url().replaceFirst("[?].*", ""));
        };
    }

    /** Returns the failures of a service, beginning with that on its own node. */
    private List<HaServiceDetails.Failure> failures(String sid, @Nullable ServiceEntry entry) {
        String home = entry == null ? "" : entry.node;
        List<HaServiceDetails.Failure> failures = new ArrayList<>();
        lrms.forEach((node, lrm) -> {
            FailureReport report = lrm.failures().get(sid);
            if (report != null) {
                failures.add(
                        node.equals(home) ? 0 : failures.size(),
                        new HaServiceDetails.Failure(
                                node,
                                report.count(),
                                UnitLog.quote(report.reason()),
                                report.hasGivenUp(),
                                report.isBlocked()));
            }
        });
        if (entry != null) {
            ofEntry(sid, entry).ifPresent(failures::add);
        }
        return failures.stream().limit(MAX_REASONS).toList();
    }

    /** Returns the failing check of a guest, or else a recent restart after a hang, or else a failed move. */
    private Optional<HaServiceDetails.Failure> ofEntry(String sid, ServiceEntry entry) {
        long now = Objects.requireNonNullElse(manager.timestamp, 0L);
        BiFunction<Integer, String, Optional<HaServiceDetails.Failure>> failure = (count, reason) -> Optional.of(
                new HaServiceDetails.Failure(entry.node, Math.max(1, count), UnitLog.quote(reason), false, false));
        String check = guest(sid, entry).check();
        if (!check.isEmpty()) {
            return failure.apply(entry.hangs.size(), check);
        }
        if (entry.hangs.stream().anyMatch(time -> Math.abs(now - time) < FailedMove.SHOWN_SECONDS)) {
            return failure.apply(entry.hangs.size(), "it has hung, and was restarted");
        }
        FailedMove move = entry.failedMove;
        return move != null && move.isShown(sid, now) ? failure.apply(move.count(), move.describe()) : Optional.empty();
    }

    private HaClusterState.Node node(String name, LrmStatus lrm) {
        Collection<ServiceEntry> assigned = manager.servicesOn(name).values();
        FenceWait wait =
                manager.fencing == null ? null : manager.fencing.waiting().get(name);
        return new HaClusterState.Node(
                name,
                manager.nodes.containsKey(name) ? manager.stateOf(name).word() : "",
                lrm.effectiveMode() == LrmMode.UNKNOWN
                        ? ""
                        : lrm.effectiveMode().word(),
                1000 * lrm.timestamp(),
                lrm.guard() != null,
                isArmed(lrm.guard(), lrm.state()),
                manager.isMaintenanceRequested(name),
                assigned.size(),
                (int) assigned.stream()
                        .filter(entry -> entry.state != ServiceState.STOPPED && entry.state != ServiceState.ERROR)
                        .count(),
                wait != null && wait.needsProof() ? wait.reason() : "",
                wait == FenceWait.POWER_FAILED,
                guard(lrm.guard()),
                manager.isRebuilding
                        && manager.fencing != null
                        && manager.fencing.unprobed().contains(name),
                secondCopies(name, lrm.guard()));
    }

    /** fence_virsh is left out, because libvirt says why a domain is off. */
    List<String> unprovableOff() {
        return FenceTopology.byNode(configuration.read(SectionFormat.FENCE_DEVICES)).entrySet().stream()
                .filter(node -> node.getValue().devices().stream()
                        .allMatch(device -> !FenceAgentSuitability.isRightAboutOff(device.agent())
                                && !device.agent().equals("fence_virsh")))
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<String> secondCopies(String node, @Nullable GuardReport guard) {
        return guard == null
                ? List.of()
                : guard.strays().owners(node, manager).keySet().stream()
                        .limit(MAX_PROBLEMS)
                        .toList();
    }

    /** Proxmox's LRM does not report its watchdog, which may be open in every state but the first. */
    private static boolean isArmed(@Nullable GuardReport guard, @Nullable LrmState state) {
        return guard != null
                ? guard.state() != GuardState.RELEASED
                        && (guard.hasWatchdog() || !guard.state().isLeased())
                : state != null && state != LrmState.WAIT_FOR_AGENT_LOCK;
    }
}
