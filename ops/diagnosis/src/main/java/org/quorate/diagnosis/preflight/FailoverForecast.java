package org.quorate.diagnosis.preflight;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CpuAndMemoryFacts;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.ha.HaTimes;
import org.quorate.ha.status.LrmMode;

/** Combines the manager's placements with what each node has found out about the services. */
final class FailoverForecast {
    private final HaOverview ha;
    private final EarlierFailures failures;
    private final Map<String, NodeFacts> nodes = new HashMap<>();

    /** By node and service. */
    private final Map<List<String>, PreflightFacts.Service> inspections = new HashMap<>();

    /** By service and present node, because a service may have moved between the answers of two nodes. */
    private final Map<List<String>, PreflightFacts.Placement> placements = new HashMap<>();

    FailoverForecast(HaOverview ha) {
        this.ha = ha;
        failures = new EarlierFailures(ha);
        Stream.concat(Stream.of(ha.source()), ha.cluster().nodes().stream()).forEach(node -> {
            nodes.put(node.name(), node.facts());
            PreflightFacts facts = node.facts().preflight();
            if (facts != null && node.facts().isTreeWritable()) {
                facts.services().forEach(each -> inspections.put(List.of(node.name(), each.id()), each));
                facts.placements().forEach(each -> placements.putIfAbsent(List.of(each.service(), each.from()), each));
            }
        });
    }

    /** Returns the failovers of the services that are meant to run, and are assigned to this node. */
    List<Failover> from(String lost) {
        List<HaClusterState.Service> services = ha.state().services().stream()
                .filter(service -> service.node().equals(lost) && service.isWanted())
                .sorted(Comparator.comparing(HaClusterState.Service::id))
                .toList();
        Map<String, Long> arrivingKib = new HashMap<>();
        services.forEach(service -> placement(service)
                .ifPresent(each -> arrivingKib.merge(each.to(), memoryKib(service, each.to()), Long::sum)));
        Map<String, Failover> bySid = new HashMap<>();
        services.forEach(service -> bySid.put(service.id(), failover(service, arrivingKib)));
        return services.stream()
                .map(service -> afterPrerequisites(service, bySid))
                .toList();
    }

    Map<String, List<Obstacle>> to(String node, Collection<String> sids) {
        Predicate<HaClusterState.Service> arrives =
                service -> service.isWanted() && !service.node().equals(node);
        long arrivingKib = sids.stream()
                .flatMap(sid -> ha.state().service(sid).stream())
                .filter(arrives)
                .mapToLong(service -> memoryKib(service, node))
                .sum();
        Map<String, List<Obstacle>> obstacles = new TreeMap<>();
        if (factsOf(node).filter(PreflightFacts::superseded).isPresent()) {
            sids.forEach(sid -> obstacles.put(sid, List.of(Obstacle.unfinished(node))));
            return obstacles;
        }
        for (String sid : sids) {
            obstacles.put(
                    sid,
                    ha.state()
                            .service(sid)
                            .map(service -> arrives.test(service)
                                    ? obstaclesOn(node, service, arrivingKib)
                                    : List.<Obstacle>of())
                            .orElse(List.of(new Obstacle(
                                    Obstacle.Kind.UNKNOWN, "", sid + " is not among the examined services"))));
        }
        return obstacles;
    }

    /** A service starts only after its prerequisites, so it shares their delays and their risks. */
    private Failover afterPrerequisites(HaClusterState.Service service, Map<String, Failover> bySid) {
        Failover own = requireNonNull(bySid.get(service.id()));
        Set<String> chain = new TreeSet<>();
        collectChain(service, chain);
        List<Obstacle> obstacles = new ArrayList<>(own.obstacles());
        int seconds = 0;
        for (String sid : chain) {
            Failover other = bySid.get(sid);
            Readiness readiness = other == null ? Readiness.AT_RISK : other.readiness();
            seconds += other == null ? 0 : other.startSeconds();
            if (readiness.compareTo(own.readiness()) > 0) {
                obstacles.add(new Obstacle(
                        readiness == Readiness.UNKNOWN ? Obstacle.Kind.UNKNOWN : Obstacle.Kind.PREREQUISITE,
                        "",
                        "it starts after " + sid + ", which may not start"));
            }
        }
        return new Failover(own.sid(), own.target(), seconds, obstacles, own.elsewhere(), own.replicas());
    }

    private Optional<PreflightFacts.Placement> placement(HaClusterState.Service service) {
        return Optional.ofNullable(placements.get(List.of(service.id(), service.node())));
    }

    private Failover failover(HaClusterState.Service service, Map<String, Long> arrivingKib) {
        PreflightFacts.Placement placement = placement(service).orElse(null);
        if (placement == null) {
            return new Failover(
                    service.id(), "", 0, List.of(notInspected(ha.source().name())), List.of(), List.of());
        }
        String target = placement.to().equals(service.node()) ? "" : placement.to();
        List<Obstacle> obstacles = new ArrayList<>(
                target.isEmpty()
                        ? List.of(noTarget(service, placement))
                        : obstaclesOn(target, service, arrivingKib.getOrDefault(target, 0L)));
        // Whatever keeps it down on its own node may do so on the others too.
        service.failureOnOwnNode()
                .filter(_ -> !service.running() || ha.isRestarting(service))
                .ifPresent(failure -> obstacles.add(Obstacle.on(
                        service.node(),
                        Obstacle.Kind.STATE,
                        "it has not recovered from a failure: " + failure.reason())));
        List<Obstacle> elsewhere = new ArrayList<>();
        List<ReplicaAge> replicas = new ArrayList<>(replicasOn(target, service, obstacles));
        for (String node : placement.allowed()) {
            if (!node.equals(target)
                    && !placement.barred().contains(node)
                    && absence(node).isEmpty()) {
                elsewhere.addAll(obstaclesOn(node, service, memoryKib(service, node)));
                replicas.addAll(replicasOn(node, service, elsewhere));
            }
        }
        // Only the present node knows the ports and the memory that the service needs.
        inspection(service.node(), service.id())
                .ifPresentOrElse(
                        home -> {
                            home.problems()
                                    .forEach(text ->
                                            elsewhere.add(Obstacle.on(service.node(), Obstacle.Kind.START, text)));
                            home.untested()
                                    .forEach(text ->
                                            obstacles.add(Obstacle.on(service.node(), Obstacle.Kind.UNKNOWN, text)));
                        },
                        () -> obstacles.add(notInspected(service.node())));
        long startMs = inspection(service.node(), service.id())
                .map(PreflightFacts.Service::startMs)
                .orElse(0L);
        return new Failover(service.id(), target, (int) ((startMs + 500) / 1000), obstacles, elsewhere, replicas);
    }

    /**
     * Returns the replicas on a standby, and adds their faults to the obstacles. They concern only a failover, because a planned
     * migration replicates first.
     */
    private List<ReplicaAge> replicasOn(String node, HaClusterState.Service service, List<Obstacle> obstacles) {
        PreflightFacts.Service standby = inspection(node, service.id()).orElse(null);
        if (standby == null) {
            return List.of();
        }
        NodeFacts facts = requireNonNull(nodes.get(node));
        if (standby.needsReplicas() == null
                && nodes.keySet().stream()
                        .flatMap(other -> inspection(other, service.id()).stream())
                        .anyMatch(other -> Boolean.TRUE.equals(other.needsReplicas()))) {
            obstacles.add(Obstacle.on(
                    node, Obstacle.Kind.UNKNOWN, "the release " + facts.version() + " does not examine replicas"));
        }
        List<ReplicaAge> replicas = standby.replicas().stream()
                .map(replica -> ReplicaAge.of(node, replica, facts.takenMs()))
                .toList();
        replicas.forEach(replica -> replica.obstacle().ifPresent(obstacles::add));
        return replicas;
    }

    private void collectChain(HaClusterState.Service service, Set<String> chain) {
        if (chain.add(service.id())) {
            service.after().forEach(sid -> ha.state().service(sid).ifPresent(each -> collectChain(each, chain)));
        }
    }

    private Obstacle noTarget(HaClusterState.Service service, PreflightFacts.Placement placement) {
        if (ha.state().isDisarmed() || !service.isAsRequested()) {
            return new Obstacle(
                    Obstacle.Kind.STATE,
                    "",
                    "it would not be recovered "
                            + (ha.state().isDisarmed() ? "while HA is disarmed" : "from its state " + service.state()));
        }
        if (placement.to().equals(service.node())) {
            return new Obstacle(
                    Obstacle.Kind.STATE,
                    "",
                    "it would wait for " + service.node() + ", because no other node has the data");
        }
        List<String> reasons = new ArrayList<>();
        for (HaClusterState.Node node : ha.state().nodes()) {
            if (placement.allowed().contains(node.name())) {
                Optional<String> reason = absence(node.name())
                        .or(() -> daemonFault(node).map(Obstacle::text))
                        .or(() -> Optional.of("a resource affinity rule keeps it off " + node.name())
                                .filter(_ -> placement.barred().contains(node.name())));
                // The forecast takes a status that looks old for a dead LRM. The master does not compare clocks.
                if (reason.isEmpty() && ha.state().masterMs() - node.lrmMs() > HaTimes.FENCE_DELAY) {
                    String clocks = "its clock is behind that of the master, so no forecast is possible";
                    return Obstacle.on(node.name(), Obstacle.Kind.UNKNOWN, clocks);
                }
                reasons.add(reason.orElse(
                        "the master would not choose " + node.name() + ", which it sees as " + node.state()));
            } else if (!node.name().equals(service.node())) {
                reasons.add("a strict rule forbids " + node.name());
            }
        }
        Stream.ofNullable(ha.state().rules())
                .flatMap(List::stream)
                .filter(rule -> rule.isInForce() && rule.services().contains(service.id()))
                .forEach(rule -> reasons.add("the " + rule.type() + " rule '" + rule.id() + "' applies to it"));
        return new Obstacle(
                Obstacle.Kind.PLACEMENT,
                "",
                "no other node can take it" + (reasons.isEmpty() ? "" : ": " + String.join("; ", reasons)));
    }

    private Optional<String> absence(String name) {
        if (!ha.isMember(name)) {
            return Optional.of(name + " is not a member");
        }
        return ha.state()
                .node(name)
                .filter(node -> node.maintenance() || node.hasMode(LrmMode.MAINTENANCE))
                .map(_ -> name + " is in maintenance");
    }

    private Optional<Obstacle> daemonFault(HaClusterState.Node node) {
        Optional<NodeFacts> facts = Optional.ofNullable(nodes.get(node.name()));
        // The master notices a stopped LRM only after a minute.
        return facts.stream()
                .flatMap(each -> each.haUnits().stream())
                .filter(unit -> !unit.isActive())
                .map(unit -> unit.name() + " is " + unit.state())
                .findFirst()
                .or(() -> Optional.of("the LRM does not report").filter(_ -> !ha.hasLiveLrm(node)))
                .or(() -> Optional.of("the LRM has the mode " + node.mode())
                        .filter(_ -> Stream.of(LrmMode.ACTIVE, LrmMode.DISARM, LrmMode.MAINTENANCE)
                                .noneMatch(node::hasMode)))
                .map(text -> Obstacle.on(node.name(), Obstacle.Kind.MANAGER, text))
                .or(() -> facts.map(NodeFacts::ha)
                        .map(HaFacts::watchdogProblem)
                        .filter(problem -> !problem.isEmpty() && !node.hasGuard(HaGuardFacts::fenceDevice))
                        .map(problem ->
                                Obstacle.on(node.name(), Obstacle.Kind.FENCING, "there is no watchdog: " + problem)));
    }

    /** Returns the other nodes that may have to run a service. */
    List<String> standbys(HaClusterState.Service service) {
        return placement(service).map(PreflightFacts.Placement::allowed).orElse(List.of());
    }

    Set<String> mountsOf(String node) {
        return factsOf(node)
                .map(PreflightFacts::inventory)
                .map(has -> has.mounts().keySet())
                .orElse(Set.of());
    }

    /** Returns the time at which the node has answered, by its own clock. */
    long takenMs(String node) {
        return requireNonNull(nodes.get(node)).takenMs();
    }

    boolean hasInspected(String node, HaClusterState.Service service) {
        return inspection(node, service.id()).stream()
                .anyMatch(each ->
                        each.untested().stream().noneMatch(text -> text.startsWith(PreflightFacts.Service.UNFINISHED)));
    }

    List<Obstacle> obstaclesOn(String node, HaClusterState.Service service, long arrivingKib) {
        List<Obstacle> obstacles = new ArrayList<>();
        ha.state().node(node).flatMap(this::daemonFault).ifPresent(obstacles::add);
        PreflightFacts.Service standby = inspection(node, service.id()).orElse(null);
        if (standby == null) {
            obstacles.add(notInspected(node));
        } else {
            PreflightFacts.Service home =
                    inspection(service.node(), service.id()).orElse(PreflightFacts.Service.withoutNeeds(service.id()));
            Set<String> problems = new StandbyComparison(service.node(), home, standby)
                    .problems(factsOf(node).orElseThrow().listeners());
            usage(node, service).stream().flatMap(UsageComparison::problems).forEach(problems::add);
            problems.forEach(text -> obstacles.add(Obstacle.on(node, Obstacle.Kind.START, text)));
            obstacles.addAll(wrongDataOn(node, service));
            standby.untested().forEach(text -> obstacles.add(Obstacle.on(node, Obstacle.Kind.UNKNOWN, text)));
            if (memoryKib(service, node) > 0) {
                memoryShortage(node, arrivingKib).ifPresent(obstacles::add);
            }
        }
        failures.of(service, node).ifPresent(obstacles::add);
        return obstacles;
    }

    /** Returns why a host service would start on other data there than it has now. */
    List<Obstacle> wrongDataOn(String node, HaClusterState.Service service) {
        PreflightFacts.Service home = inspection(service.node(), service.id()).orElse(null);
        if (home == null) {
            return List.of();
        }
        List<Obstacle> obstacles = new ArrayList<>();
        Stream.concat(
                        inspection(node, service.id()).stream()
                                .flatMap(
                                        standby -> new StandbyComparison(service.node(), home, standby).dataProblems()),
                        usage(node, service).stream().flatMap(UsageComparison::dataProblems))
                .distinct()
                .forEach(text -> obstacles.add(Obstacle.on(node, Obstacle.Kind.START, text)));
        lacksLocalData(node, service, home).ifPresent(obstacles::add);
        return obstacles;
    }

    /** Returns the obstacle for the local data that an inspection names. */
    static Optional<Obstacle> lacksLocalData(
            String node, HaClusterState.Service service, PreflightFacts.Service inspection) {
        return Optional.ofNullable(inspection.usage())
                .map(PreflightFacts.Usage::localData)
                .filter(places -> !places.isEmpty())
                .map(places -> Obstacle.on(
                        node,
                        Obstacle.Kind.DATA,
                        "it would lack the data that it keeps in " + TextFormatting.all(places)
                                + ", on a local disk of " + service.node()));
    }

    private Optional<UsageComparison> usage(String node, HaClusterState.Service service) {
        return side(service.node(), service)
                .flatMap(here ->
                        side(node, service).map(there -> new UsageComparison(ha.state(), service.node(), here, there)));
    }

    /** Returns nothing for a node whose release observes nothing. */
    private Optional<UsageComparison.Side> side(String node, HaClusterState.Service service) {
        return factsOf(node)
                .map(PreflightFacts::inventory)
                .flatMap(has -> inspection(node, service.id())
                        .flatMap(found -> Optional.ofNullable(found.usage())
                                .map(usage -> new UsageComparison.Side(found, usage, has))));
    }

    private Optional<Obstacle> memoryShortage(String node, long neededKib) {
        CpuAndMemoryFacts machine = requireNonNull(nodes.get(node)).machine();
        if (machine == null) {
            return Optional.of(Obstacle.on(node, Obstacle.Kind.UNKNOWN, "the available memory is not known"));
        }
        long availableKib = machine.availableKib() + factsOf(node).orElseThrow().reclaimableKib();
        return neededKib <= availableKib
                ? Optional.empty()
                : Optional.of(Obstacle.on(
                        node,
                        Obstacle.Kind.MEMORY,
                        availableKib / 1024 + " MiB of memory are available, and the arriving services need "
                                + Math.ceilDiv(neededKib, 1024) + " MiB"));
    }

    private long memoryKib(HaClusterState.Service service, String standby) {
        return Stream.of(service.node(), standby)
                .flatMap(node -> inspection(node, service.id()).stream())
                .mapToLong(PreflightFacts.Service::memoryKib)
                .max()
                .orElse(0);
    }

    private Optional<PreflightFacts> factsOf(String node) {
        return Optional.ofNullable(nodes.get(node)).map(NodeFacts::preflight);
    }

    Optional<PreflightFacts.Service> inspection(String node, String sid) {
        return Optional.ofNullable(inspections.get(List.of(node, sid)));
    }

    private Obstacle notInspected(String node) {
        NodeFacts facts = nodes.get(node);
        String reason = facts == null
                ? ha.cluster().answer(ha.id(node)).map(NodeQueryResult::failure).orElse("it is not in the node list")
                : Optional.ofNullable(facts.unknown().get(NodeFacts.PREFLIGHT))
                        .map(UnknownReason::text)
                        .orElse("it has not read the current HA files");
        return new Obstacle(Obstacle.Kind.UNKNOWN, node, node + " has not inspected the service: " + reason);
    }
}
