package org.quorate.management.ha;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.placement.CompiledRules;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.management.OperationException;
import org.quorate.management.host.ManagedHost;

/**
 * Judges by one reading of the HA files whether services can move, and whether they have arrived. It needs only what
 * Proxmox's HA manager writes too. Each obstacle is a sentence.
 */
public final class HaDrain {
    private final boolean hasQueuedCommands;
    private final HaSnapshot snapshot;
    private final ManagerStatus status;
    private final CompiledRules rules;
    private final boolean isShuttingDown;
    private final boolean rebalances;
    private final List<String> expectedNodes;

    private HaDrain(HaFiles files) {
        // The queue is read first, so that a command which the master takes meanwhile is not missed.
        hasQueuedCommands = files.store.hasCommands();
        snapshot = files.snapshot();
        status = snapshot.status();
        rules = files.compiledRules();
        rebalances = files.settings().autoRebalance();
        expectedNodes = files.members.presence().entrySet().stream()
                .filter(node -> node.getValue() || !files.store.isMarkedOff(node.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        isShuttingDown = files.store
                .readShutdownOrder()
                .concerns(
                        files.members.localNode(),
                        files.bootId(),
                        snapshot.now().toEpochSecond());
    }

    /** Returns nothing if HA manages no service. */
    public static Optional<HaDrain> read(ManagedHost host) throws IOException {
        if (!new HaPreconditions(host).isInUse()) {
            // A directory without its mount has no resources either.
            host.etcPve().requireMount();
            return Optional.empty();
        }
        return Optional.of(HaFiles.query(HaHost.of(host), _ -> {}, HaDrain::new))
                .filter(drain -> !drain.managed().isEmpty()
                        || !drain.snapshot.configProblems().isEmpty());
    }

    /** Returns a sentence for each of these services that the maintenance of their node would leave on it. */
    public static List<String> obstaclesToLeave(ManagedHost host, List<String> sids, String node)
            throws OperationException {
        return HaFiles.query(HaHost.of(host), _ -> {}, files -> {
            HaSnapshot assumed = files.snapshot();
            assumed.status().nodes.put(node, NodeState.MAINTENANCE);
            List<String> obstacles = new ArrayList<>();
            for (String sid : sids) {
                PlacementExplanation placement = new PlacementExplanation(files, assumed, sid);
                if (!placement.hasCandidate()) {
                    String reasons = placement.verdicts().stream()
                            .filter(verdict -> !verdict.node().equals(node))
                            .map(verdict -> verdict.node() + ": " + verdict.reason())
                            .collect(Collectors.joining("; "));
                    obstacles.add(sid + " cannot leave node '" + node + "' (" + reasons
                            + "); change that, or run 'ha-manager set " + sid + " --state stopped'");
                }
            }
            return obstacles;
        });
    }

    /** Returns those of the guests that HA does not manage. */
    public static List<String> unmanaged(ManagedHost host, List<String> guests) throws IOException {
        List<String> managed =
                guests.isEmpty() ? List.of() : read(host).map(HaDrain::managed).orElse(List.of());
        return guests.stream().filter(Predicate.not(managed::contains)).toList();
    }

    /** Returns whether the master may move services by itself, in order to even out the load. */
    public boolean rebalances() {
        return rebalances;
    }

    /** Returns the node that has the service, or an empty string. */
    public String nodeOf(String sid) {
        return snapshot.entry(sid).map(entry -> entry.node).orElse("");
    }

    /** Returns the node of each service that its LRM reports as not moved. The report ends a round or two after the failure. */
    public Map<String, String> failedMoves() {
        return services(entry -> entry.state.isActive()).stream()
                .filter(sid -> !failedInstructions(sid).isEmpty())
                .collect(Collectors.toMap(sid -> sid, this::nodeOf));
    }

    private List<String> failedInstructions(String sid) {
        return snapshot.lrm(nodeOf(sid)).results().entrySet().stream()
                .filter(result -> result.getValue().sid().equals(sid)
                        && result.getValue().exitCode() != JobResult.SUCCESS
                        && Stream.of(ServiceState.MIGRATE, ServiceState.RELOCATE)
                                .anyMatch(move ->
                                        move.word().equals(result.getValue().state())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns whether the node is out of maintenance, and no service moves to or from it. The node's state follows the request only when
     * its manager has answered, which a stopped one never does.
     */
    public boolean hasLeftMaintenance(String node) {
        return !hasQueuedCommands
                && !isMaintenanceRequested(node)
                && (status.stateOf(node) != NodeState.MAINTENANCE || !FencingAdvice.isReporting(snapshot, node))
                && services(entry -> entry.state.isMove() && (node.equals(entry.node) || node.equals(entry.target)))
                        .isEmpty();
    }

    /**
     * Returns the services that could return to the node now, and that have left a partner behind on it. VMs come first. A group waits for
     * its VMs that are still on their way, because a command skips them, and they would outvote those that have returned.
     */
    public List<String> partedFrom(String node) {
        List<String> staying = services(entry -> entry.state.isActive() && node.equals(entry.node));
        List<String> migrating = services(entry -> entry.state.isMove()).stream()
                .filter(sid ->
                        ServiceIds.migratesLive(sid) && failedInstructions(sid).isEmpty())
                .toList();
        return services(entry -> isOpen(node)
                        && entry.state == ServiceState.STARTED
                        && entry.command.isEmpty()
                        && node.equals(entry.maintenanceNode)
                        && !node.equals(entry.node))
                .stream()
                .filter(sid -> rules.positivePartners(sid).stream().anyMatch(staying::contains))
                .filter(sid -> rules.positivePartners(sid).stream().noneMatch(migrating::contains))
                .sorted(Comparator.comparing(sid -> !ServiceIds.migratesLive(sid)))
                .toList();
    }

    private boolean isOpen(String node) {
        return !hasQueuedCommands && !isMaintenanceRequested(node) && status.isOnline(node);
    }

    /** Returns the failure of each service that Quorate's master keeps on the node until a back-off has passed. */
    public Map<String, FailedMove> heldBackOn(String node) {
        Map<String, FailedMove> held = new TreeMap<>();
        status.services.forEach((sid, entry) -> {
            FailedMove move = entry.failedMove;
            if (move != null
                    && entry.state == ServiceState.STARTED
                    && node.equals(entry.node)
                    && move.backoffLeft(sid, snapshot.now().toEpochSecond()) > 0) {
                held.put(sid, move);
            }
        });
        return held;
    }

    /** Returns the containers that are ordered to this node again right after a failure, so that they have not run in between. */
    public List<String> strandedOnWayTo(String node) {
        return services(entry -> isOpen(node) && entry.state.isMove() && node.equals(entry.target)).stream()
                .filter(sid -> FailedMove.interrupts(sid)
                        && failedInstructions(sid).stream()
                                .anyMatch(uid -> !uid.equals(snapshot.entry(sid).orElseThrow().uid)))
                .toList();
    }

    /** Returns the cause of each move that Quorate's master has recorded as failed after this time, in ms since the epoch. */
    public Map<String, String> recordedFailures(long sinceMs) {
        Map<String, String> causes = new TreeMap<>();
        status.services.forEach((sid, entry) -> {
            FailedMove move = entry.failedMove;
            if (move != null && move.atSeconds() * 1000 > sinceMs) {
                causes.put(sid, move.cause());
            }
        });
        return causes;
    }

    private List<String> managed() {
        return snapshot.resources().bySid().values().stream()
                .filter(Resource::isManaged)
                .map(Resource::sid)
                .toList();
    }

    public boolean hasQueuedCommands() {
        return hasQueuedCommands;
    }

    public boolean isMaintenanceRequested(String node) {
        return status.isMaintenanceRequested(node);
    }

    /** Returns whether the node's manager has written its status after this time, in ms since the epoch. */
    public boolean hasReportedSince(String node, long sinceMs) {
        return snapshot.lrm(node).timestamp() * 1000 > sinceMs;
    }

    /** Returns the services that run on the node or move to it. */
    public List<String> activeOn(String node) {
        return services(entry -> entry.state.isActive() && (node.equals(entry.node) || node.equals(entry.target)));
    }

    /** Returns the running services that the end of the node's maintenance would bring back. */
    public List<String> displacedFrom(String node) {
        return services(entry -> entry.state.isActive() && node.equals(entry.maintenanceNode));
    }

    /** Has these services no longer count as displaced. The master remembers their former node however long ago they left it. */
    public void leaveWhereTheyAre(List<String> sids) {
        sids.forEach(sid -> snapshot.entry(sid).ifPresent(entry -> entry.maintenanceNode = null));
    }

    /**
     * Returns one service of each group that is still away from the node. Services with a positive affinity or a start
     * order hold each other where they are, so the master moves them back only on a command. A group stays away if
     * failback is off for one of its services.
     */
    public List<String> groupsAwayFrom(String node) {
        // The partners get the same command, so a VM must stand for its group in order to migrate live.
        List<String> away = displacedFrom(node).stream()
                .filter(Predicate.not(activeOn(node)::contains))
                .sorted(Comparator.comparing(sid -> !ServiceIds.migratesLive(sid)))
                .toList();
        List<String> groups = new ArrayList<>();
        for (String sid : away) {
            if (!rules.positivePartners(sid).isEmpty()
                    && returns(sid)
                    && rules.positivePartners(sid).stream().noneMatch(groups::contains)) {
                groups.add(sid);
            }
        }
        return groups;
    }

    /** Returns whether the service moves back after a maintenance, which needs failback for its whole group. */
    public boolean returns(String sid) {
        return failsBack(sid) && rules.positivePartners(sid).stream().allMatch(this::failsBack);
    }

    private boolean failsBack(String sid) {
        return snapshot.resource(sid).map(Resource::failback).orElse(true);
    }

    /** Returns a sentence for each service that has failed. */
    public List<String> failures() {
        return services(entry -> entry.shownState() == ServiceState.ERROR).stream()
                .map(sid -> sid + " has failed; see 'ha-manager explain " + sid + "'")
                .toList();
    }

    /** Returns a sentence for each service that the node has given up, and that may well run elsewhere by now. */
    public List<String> failuresOn(String node) {
        Set<String> sids = new TreeSet<>(services(entry -> entry.failedNodes.contains(node)));
        snapshot.lrm(node).failures().forEach((sid, report) -> {
            if (report.hasGivenUp()) {
                sids.add(sid);
            }
        });
        return sids.stream()
                .map(sid ->
                        sid + " has failed on node '" + node + "'; fix that, and run 'ha-manager cleanup " + sid + "'")
                .toList();
    }

    private List<String> services(Predicate<ServiceEntry> isChosen) {
        return status.services.entrySet().stream()
                .filter(each -> isChosen.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns no obstacle if all managers work, and all nodes and services are in their requested states. */
    public List<String> obstacles() {
        if (isShuttingDown) {
            return List.of("the shutdown of the whole cluster was ordered");
        }
        if (status.disarm != null) {
            return List.of("HA is disarmed, so no service can move; run 'ha-manager crm-command arm-ha'");
        }
        if (status.timestamp == null || status.isRebuilding || snapshot.masterAge() > HaStatusEntries.MAX_AGE_SECONDS) {
            return List.of("no HA master has written a current status; see 'ha-manager status'");
        }
        List<String> obstacles = new ArrayList<>(snapshot.configProblems());
        if (hasQueuedCommands) {
            obstacles.add("a command waits for the HA master");
        }
        expectedNodes.forEach(node -> obstacleOf(node).ifPresent(obstacles::add));
        managed().stream()
                .filter(sid -> !isSettled(sid))
                .forEach(sid -> obstacles.add(
                        sid + " has the state '" + new HaStatusEntries(snapshot).serviceState(sid) + "'"));
        return obstacles;
    }

    private Optional<String> obstacleOf(String node) {
        LrmMode mode = snapshot.lrm(node).effectiveMode();
        if (!FencingAdvice.isReporting(snapshot, node)
                || FencingAdvice.detached(snapshot, node).isPresent()
                || (mode != LrmMode.ACTIVE && mode != LrmMode.MAINTENANCE)) {
            return Optional.of("the HA manager of node '" + node + "' is stopped or does not report");
        }
        NodeState wanted = isMaintenanceRequested(node) ? NodeState.MAINTENANCE : NodeState.ONLINE;
        return status.stateOf(node) == wanted
                ? Optional.empty()
                : Optional.of("node '" + node + "' has not reached the HA state '" + wanted.word() + "'");
    }

    private boolean isSettled(String sid) {
        boolean isWanted = snapshot.resource(sid).orElseThrow().state() == RequestedState.STARTED;
        return snapshot.entry(sid)
                .filter(entry -> entry.command.isEmpty()
                        && (isWanted
                                ? entry.shownState() == ServiceState.STARTED && entry.running
                                : entry.state == ServiceState.STOPPED))
                .isPresent();
    }
}
