package org.quorate.ha.crm;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.placement.NodeSelector;
import org.quorate.ha.placement.StandbyData;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Keeps services off the nodes on which they or their positive partners have failed or would fail, as long as there is a better node. */
final class FailureAvoidance {
    /** The penalty of a node to which a move would not help. */
    private static final int BLOCKED = Integer.MAX_VALUE;

    /** The jobs of one run of the replication follow each other. If seconds counted, all guests would go to the last job's node. */
    private static final long SAME_RUN_SECONDS = 60;

    private final NodeSelector ignoringData;
    private final NodeSelector selector;
    private final StandbyData data;

    /** By service and node, how much speaks against the node. Most services have no entry. */
    private final Map<String, Map<String, Integer>> penalties = new HashMap<>();

    FailureAvoidance(NodeSelector ignoringData, LrmReports reports, StandbyData data) {
        this.ignoringData = ignoringData;
        this.data = data;
        selector =
                ignoringData.restrictedTo((sid, node) -> data.fault(sid, node).isEmpty());
        for (String node : selector.status().nodes.keySet()) {
            reports.of(node).failures().forEach((sid, failure) -> note(sid, node, failure));
            if (reports.mayBeSilent(node)) {
                selector.status().services.keySet().forEach(sid -> noteObjection(sid, node));
            }
        }
        data.objections().nodesByService().forEach((sid, nodes) -> nodes.forEach(node -> noteObjection(sid, node)));
    }

    /** A forecast can be wrong. So it drives no service off its node, and undoes neither a move nor the end of a maintenance. */
    private void noteObjection(String sid, String node) {
        Stream.concat(Stream.of(sid), selector.rules().positivePartners(sid).stream())
                .forEach(each -> {
                    ServiceEntry entry = selector.status().services.get(each);
                    if (entry != null
                            && Stream.of(entry.node, entry.target, entry.maintenanceNode)
                                    .noneMatch(node::equals)) {
                        penalize(each, node, 1);
                    }
                });
    }

    private void penalize(String sid, String node, int penalty) {
        penalties.computeIfAbsent(sid, _ -> new HashMap<>()).merge(node, penalty, Math::max);
    }

    private void note(String sid, String node, FailureReport failure) {
        ServiceEntry entry = selector.status().services.get(sid);
        if (entry == null || !(failure.isBlocked() || failure.hasGivenUp())) {
            return;
        }
        Set<String> affected = new HashSet<>(Set.of(sid));
        if (entry.state != ServiceState.STOPPED) {
            affected.addAll(selector.rules().positivePartners(sid));
        }
        affected.forEach(each -> penalize(each, node, failure.isBlocked() ? BLOCKED : failure.count()));
    }

    private int penalty(String sid, String node) {
        return penalties.getOrDefault(sid, Map.of()).getOrDefault(node, 0);
    }

    /** Returns a selector for moves that are not necessary, which takes no node with a penalty. */
    NodeSelector strictSelector() {
        return selector.restrictedTo((sid, node) -> penalty(sid, node) == 0);
    }

    /** Selects as {@link NodeSelector#select} does. A service takes even a blocked node if it would otherwise have none. */
    Optional<String> select(String sid, ServiceEntry entry, boolean failback, NodeSelector.Preference preference) {
        boolean needsFreshest = entry.state == ServiceState.RECOVERY && data.hasReplicas(sid);
        if (!penalties.containsKey(sid) && !needsFreshest) {
            return selector.select(sid, entry, failback, preference);
        }
        // Old failures must not keep a service from joining its partners.
        Set<String> withPartners = selector.rules().positivePartners(sid).stream()
                .flatMap(partner -> Stream.ofNullable(selector.status().services.get(partner)))
                .filter(other -> other.state.isActive())
                .map(other -> Objects.requireNonNullElse(other.target, other.node))
                .filter(node -> penalty(sid, node) != BLOCKED)
                .collect(Collectors.toSet());
        ToLongFunction<String> until = node -> needsFreshest ? data.currentUntil(sid, entry, node) : 0;
        List<Long> times = selector.status().nodes.keySet().stream()
                .map(until::applyAsLong)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        return limits(sid)
                .flatMap(limit -> times.stream()
                        .flatMap(time -> selector
                                .restrictedTo((_, node) -> withPartners.contains(node)
                                        || (penalty(sid, node) <= limit
                                                && until.applyAsLong(node) >= time - SAME_RUN_SECONDS))
                                .select(sid, entry, failback, preference)
                                .stream()))
                .findFirst();
    }

    /** Returns what is wrong with the data on the node that a service without one would otherwise get, or an empty text. */
    String hold(String sid, ServiceEntry entry) {
        return ignoringData
                .select(sid, entry, true, NodeSelector.Preference.BEST)
                .flatMap(node -> data.fault(sid, node))
                .orElse("");
    }

    /** Returns the best other node for a service that has failed, or nothing if a move would not help. */
    Optional<String> selectOther(String sid, ServiceEntry entry) {
        Predicate<String> isUntried = node -> !node.equals(entry.node) && !entry.failedNodes.contains(node);
        return limits(sid)
                .filter(limit -> limit != BLOCKED)
                .flatMap(limit -> selector
                        .restrictedTo((_, node) -> isUntried.test(node) && penalty(sid, node) <= limit)
                        .select(sid, entry, true, NodeSelector.Preference.BEST)
                        .stream())
                .findFirst();
    }

    private Stream<Integer> limits(String sid) {
        return Stream.concat(Stream.of(0), penalties.getOrDefault(sid, Map.of()).values().stream())
                .distinct()
                .sorted();
    }
}
