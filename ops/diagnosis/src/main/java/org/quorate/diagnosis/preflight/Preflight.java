package org.quorate.diagnosis.preflight;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.HaUse;

/**
 * The forecast for the loss of each node. The manager gets a part of it as {@link StandbyObjections}.
 *
 * @param losses one for each member, sorted by name
 * @param obstacles what the losses do not cover, such as the reason why there are none
 */
public record Preflight(List<NodeLoss> losses, List<Obstacle> obstacles) {
    /** The summary for a cluster that needs no forecast. */
    public static final String NO_SERVICES = "No HA service is configured.";

    private static final Obstacle NO_FILES =
            new Obstacle(Obstacle.Kind.UNKNOWN, "", "no node with quorum has reported the HA files");

    /** Returns the forecast, or nothing if the cluster has no HA services. Unauthenticated answers count as missing. */
    public static Optional<Preflight> of(ClusterFacts facts) {
        ClusterFacts cluster = facts.proven();
        HaOverview ha = HaOverview.current(cluster).orElse(null);
        if (ha != null) {
            return Optional.of(of(ha));
        }
        if (HaUse.of(cluster) == HaUse.UNUSED) {
            return Optional.empty();
        }
        return Optional.of(new Preflight(List.of(), List.of(NO_FILES)));
    }

    private static Preflight of(HaOverview ha) {
        FailoverForecast failovers = new FailoverForecast(ha);
        List<NodeLoss> losses = ha.state().nodes().stream()
                .filter(node -> ha.isMember(node.name()))
                .map(node -> new TakeoverForecast(ha, node).with(failovers.from(node.name())))
                .toList();
        List<Obstacle> obstacles = new ArrayList<>();
        for (HaClusterState.Service service : ha.state().services()) {
            if (service.isWanted() && !ha.isMember(service.node())) {
                obstacles.add(new Obstacle(
                        Obstacle.Kind.UNKNOWN, service.node(), service.id() + " is on no member of the cluster"));
            }
        }
        if (ha.state().serviceCount() > ha.state().services().size()) {
            obstacles.add(new Obstacle(
                    Obstacle.Kind.UNKNOWN,
                    "",
                    "only " + ha.state().services().size() + " of " + ha.state().serviceCount()
                            + " services are examined"));
        }
        return new Preflight(losses, obstacles);
    }

    /**
     * Returns what stands against moving these services to a node together. Rules and maintenance are not considered, and neither is the
     * state of a replica, which a migration renews.
     *
     * @return the obstacles by service id; a service that is not meant to run has none
     */
    public static Map<String, List<Obstacle>> ofMove(ClusterFacts facts, Collection<String> sids, String node) {
        return HaOverview.current(facts.proven())
                .map(ha -> new FailoverForecast(ha).to(node, sids))
                .orElseGet(
                        () -> sids.stream().distinct().collect(Collectors.toMap(sid -> sid, _ -> List.of(NO_FILES))));
    }

    /**
     * Returns what is known to stand against these moves, as sentences. A missing fact is no objection.
     *
     * @param targets the new node of each service
     */
    public static List<String> objectionsTo(ClusterFacts facts, Map<String, String> targets) {
        return targets.keySet().stream().collect(Collectors.groupingBy(targets::get)).entrySet().stream()
                .flatMap(moves -> ofMove(facts, moves.getValue(), moves.getKey()).entrySet().stream())
                .flatMap(service -> service.getValue().stream()
                        .filter(obstacle -> obstacle.kind() != Obstacle.Kind.UNKNOWN)
                        .map(obstacle -> service.getKey() + " is at risk: " + obstacle.text() + '.'))
                .sorted()
                .toList();
    }

    /** Returns the forecast for a node, or nothing if it is not a member. */
    public Optional<NodeLoss> lossOf(String node) {
        return losses.stream().filter(each -> each.node().equals(node)).findFirst();
    }

    /** Returns the forecast without the losses of the other nodes. */
    public Preflight only(String node) {
        List<Obstacle> rest = new ArrayList<>(obstacles);
        rest.removeIf(each -> !each.node().isEmpty() && !each.node().equals(node));
        if (lossOf(node).isEmpty() && !losses.isEmpty()) {
            rest.add(new Obstacle(
                    Obstacle.Kind.UNKNOWN, node, node + " is not a member, so there is no loss to forecast"));
        }
        return new Preflight(lossOf(node).stream().toList(), rest);
    }

    /** Returns the obstacles of these kinds on all nodes, by the ids of the services that have any. */
    public SortedMap<String, List<Obstacle>> byService(Obstacle.Kind... kinds) {
        SortedMap<String, List<Obstacle>> found = new TreeMap<>();
        losses.stream()
                .flatMap(loss -> loss.services().stream())
                .forEach(service -> found.put(
                        service.sid(),
                        service.allObstacles()
                                .filter(each -> List.of(kinds).contains(each.kind()))
                                .toList()));
        found.values().removeIf(List::isEmpty);
        return found;
    }

    /** Returns the worst answer. A node that is not the target today counts too, because any move can change that. */
    public Readiness readiness() {
        return Readiness.of(Stream.concat(
                obstacles.stream(),
                losses.stream()
                        .flatMap(loss -> Stream.concat(
                                loss.obstacles().stream(),
                                loss.services().stream().flatMap(Failover::allObstacles)))));
    }

    /** Returns the answer as one sentence. */
    public String summary() {
        List<String> vital = losses.stream()
                .filter(loss -> loss.readiness() == Readiness.AT_RISK)
                .map(NodeLoss::node)
                .toList();
        return switch (readiness()) {
            case READY ->
                "The services would survive the loss of "
                        + (losses.size() == 1 ? losses.getFirst().node() : "any one node") + '.';
            case UNKNOWN -> "It is not known whether every service can fail over.";
            case AT_RISK ->
                vital.isEmpty()
                        ? "Not every node that may run a service can start it"
                                + (byService(Obstacle.Kind.REPLICA).isEmpty() ? "." : " with current data.")
                        : "The loss of " + String.join(" or ", vital) + " would put services at risk.";
        };
    }
}
