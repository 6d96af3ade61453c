package org.quorate.management.ha;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.Keyword;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.plan.FixedClusterView;
import org.quorate.ha.plan.Forecast;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperationException;

/** Predicts what the master would do with the files of a dry run, and puts that into words. */
public final class DryRunForecast {
    private DryRunForecast() {}

    /** Returns the services that the command would start, stop or move. */
    public static List<Forecast.Change> of(
            HaHost host, Function<String, LoadFigures> loads, HaSnapshot snapshot, HaOperations.DryRun dryRun)
            throws OperationException {
        if (dryRun.request() == HaRequest.SHUTDOWN) {
            return ofShutdown(snapshot);
        }
        if (dryRun.request() == HaRequest.RESTART) {
            return ofRestart(snapshot, new HaOperations(host, _ -> {}).sidOf(HaRequest.RESTART, dryRun.parameters()));
        }
        Map<String, String> changedFiles = new TreeMap<>(dryRun.changedFiles());
        if (dryRun.request() == HaRequest.CONFIRM_OFF) {
            String node = dryRun.parameters().getOrDefault("node", "");
            changedFiles.put(PveStore.MANAGER_STATUS, statusAfterFencing(snapshot, node));
        }
        ClusterMembers members = snapshot.members();
        ClusterView view = new FixedClusterView(members.localNode(), members.presence(), members.guestHomes(), loads);
        try {
            return Forecast.of(host.files()::read, changedFiles, view);
        } catch (HaException e) {
            throw new OperationException("cannot forecast the effect of this change: " + e.getMessage());
        }
    }

    /** Returns the new node of each running service that would move. */
    public static Map<String, String> targets(List<Forecast.Change> forecast) {
        return forecast.stream()
                .filter(each -> each.toState().equals(ServiceState.STARTED.word())
                        && !each.fromNode().isEmpty()
                        && !each.fromNode().equals(each.toNode()))
                .collect(Collectors.toMap(Forecast.Change::sid, Forecast.Change::toNode));
    }

    /** Returns the services that a shutdown of the cluster stops. The LRMs do that without the master. */
    private static List<Forecast.Change> ofShutdown(HaSnapshot snapshot) {
        return snapshot.status().services.entrySet().stream()
                .filter(each -> each.getValue().state == ServiceState.STARTED
                        && snapshot.members().presence().getOrDefault(each.getValue().node, false))
                .map(each -> new Forecast.Change(
                        each.getKey(), each.getValue().node, each.getValue().node, "started", "stopped"))
                .toList();
    }

    /** Returns the stops and starts of a restart, which leaves no difference that a forecast could show. */
    private static List<Forecast.Change> ofRestart(HaSnapshot snapshot, String sid) {
        List<Forecast.Change> stops = Stream.concat(
                        snapshot.resources().order().dependents(sid).stream(), Stream.of(sid))
                .flatMap(each -> snapshot
                        .entry(each)
                        .filter(entry -> entry.state == ServiceState.STARTED)
                        .map(entry -> new Forecast.Change(each, entry.node, entry.node, "started", "stopped"))
                        .stream())
                .toList();
        Stream<Forecast.Change> starts = stops.reversed().stream()
                .map(stop -> new Forecast.Change(stop.sid(), stop.toNode(), stop.toNode(), "stopped", "started"));
        return Stream.concat(stops.stream(), starts).toList();
    }

    /** Returns manager_status as it is once a node is fenced. No time passes in a forecast, so its master never gets that far. */
    private static String statusAfterFencing(HaSnapshot snapshot, String node) {
        ManagerStatus status = snapshot.status().copy();
        if (awaitsOtherConfirmations(snapshot, node)) {
            return ManagerStatusJson.format(status);
        }
        status.nodes.replace(node, NodeState.FENCE, NodeState.UNKNOWN);
        status.servicesOn(node).forEach((sid, entry) -> {
            boolean isDisabled = snapshot.resource(sid)
                    .filter(resource -> resource.state() == RequestedState.DISABLED)
                    .isPresent();
            boolean isLeftAlone = (status.disarm != null && entry.state != ServiceState.FENCE)
                    || entry.state == ServiceState.ERROR
                    || (entry.state == ServiceState.STOPPED && isDisabled);
            if (!isLeftAlone) {
                entry.state = ServiceState.RECOVERY;
                entry.clearParameters();
            }
        });
        return ManagerStatusJson.format(status);
    }

    /** A master without a majority recovers nothing until every absent node is confirmed off. */
    private static boolean awaitsOtherConfirmations(HaSnapshot snapshot, String node) {
        FencingReport fencing = snapshot.status().fencing;
        return fencing != null
                && fencing.waiting().get(node) == FenceWait.NO_MAJORITY
                && snapshot.members().presence().entrySet().stream()
                        .anyMatch(each -> !each.getValue()
                                && !each.getKey().equals(node)
                                && !snapshot.confirmedOff().contains(each.getKey()));
    }

    /** Returns what happens to the service, such as {@code move from a to b}. */
    public static String words(Forecast.Change change) {
        if (change.toState().isEmpty()) {
            return "stop managing it, and leave it as it is";
        }
        if (change.toNode().isEmpty()) {
            return "wait until every node has reported whether it runs the unit";
        }
        boolean moves = !change.fromNode().isEmpty() && !change.fromNode().equals(change.toNode());
        String move = "move from " + change.fromNode() + " to " + change.toNode();
        return switch (Keyword.find(ServiceState.class, change.toState()).orElse(null)) {
            case STARTED ->
                moves
                        ? move
                        : (change.fromState().equals(ServiceState.STARTED.word()) ? "keep on " : "start on ")
                                + change.toNode();
            case STOPPED -> moves ? move + ", stopped" : "stop on " + change.toNode();
            case FREEZE -> "leave unmanaged on " + change.toNode();
            case RECOVERY -> "find no node on which to recover it";
            case null, default -> "wait in the state " + change.toState() + " on " + change.toNode();
        };
    }

    /** Returns the error for the result of a move that has {@code blocking-resources}. */
    public static String refusalOfMove(HaRequest request, JsonNode move) {
        String task = request == HaRequest.MIGRATE ? "migrate" : "relocate";
        String sid = move.path("sid").asText();
        String node = move.path("requested-node").asText();
        return "cannot %s resource '%s' to node '%s':\n".formatted(task, sid, node)
                + move.path("blocking-resources")
                        .valueStream()
                        .map(blocker -> blocker.path("sid").asText())
                        .map(blocker -> blocker.equals(sid)
                                ? "\n- resource '%s' not allowed on target node '%s'".formatted(sid, node)
                                : "\n- resource '%s' on target node '%s' in negative affinity with resource '%s'"
                                        .formatted(blocker, node, sid))
                        .collect(Collectors.joining());
    }
}
