package org.quorate.ha.placement;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.quorate.ha.config.Rule;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;

/**
 * Selects a node for a service (spec 75 §6.1).
 *
 * @param canHost tells for a service id and an online node whether the node is able to take the service
 */
public record NodeSelector(
        ManagerStatus status, CompiledRules rules, Usage usage, BiPredicate<String, String> canHost) {
    /** How much the present node counts. */
    public enum Preference {
        /** The service stays where it is if the rules allow that. */
        STAY,
        BEST,
        /** The best node on which the service has not failed yet. */
        NEXT
    }

    /** Returns a selector that takes a node for a service only if the filter accepts that too. */
    public NodeSelector restrictedTo(BiPredicate<String, String> isAccepted) {
        return new NodeSelector(status, rules, usage, canHost.and(isAccepted));
    }

    /** Returns the node, or nothing if the rules leave none. */
    public Optional<String> select(String sid, ServiceEntry entry, boolean failback, Preference preference) {
        SortedMap<String, Integer> allowed = allowedNodes(sid, preference == Preference.STAY ? entry.node : "");
        // A rule that is understood only in part may mean the opposite, so it makes no service leave a working node.
        if (preference == Preference.STAY
                && usage.onlineNodes().contains(entry.node)
                && rules.nodeRule(sid).filter(rule -> !rule.isUnderstood()).isPresent()) {
            allowed.put(entry.node, allowed.isEmpty() ? 0 : Collections.max(allowed.values()));
        }
        SortedSet<String> candidates = ofHighestPriority(allowed);
        Set<String> barred = barredNodes(sid);
        Map<String, Integer> votes = votes(sid);
        if (preference == Preference.STAY
                && !failback
                && allowed.containsKey(entry.node)
                && (votes.containsKey(entry.node) || !barred.contains(entry.node))) {
            return Optional.of(entry.node);
        }
        if (preference == Preference.NEXT) {
            candidates.removeIf(node -> entry.failedNodes.contains(node));
        }
        candidates.removeAll(barred);
        Optional<String> withPartners =
                first(candidates.stream().filter(votes::containsKey), node -> -votes.getOrDefault(node, 0));
        if (withPartners.isPresent() || candidates.isEmpty()) {
            return withPartners;
        }
        if (entry.maintenanceNode != null && candidates.contains(entry.maintenanceNode)) {
            return Optional.of(entry.maintenanceNode);
        }
        if (preference == Preference.STAY && candidates.contains(entry.node)) {
            return Optional.of(entry.node);
        }
        Map<String, Double> scores = usage.scores(sid);
        return first(candidates.stream(), node -> requireNonNull(scores.get(node)));
    }

    private static Optional<String> first(Stream<String> nodes, ToDoubleFunction<String> score) {
        return nodes.min(Comparator.comparingDouble(score).thenComparing(Comparator.naturalOrder()));
    }

    /** Returns the nodes to which balancing may move the service, sorted. */
    SortedSet<String> targets(String sid, String presentNode) {
        SortedSet<String> targets = ofHighestPriority(allowedNodes(sid, presentNode));
        targets.removeAll(barredNodes(sid));
        targets.remove(presentNode);
        return targets;
    }

    /** Returns the priority of each allowed node. A service is not driven off {@code keptNode} because its LRM restarts. */
    private SortedMap<String, Integer> allowedNodes(String sid, String keptNode) {
        Rule.NodeAffinity rule = rules.nodeRule(sid).orElse(null);
        SortedMap<String, Integer> allowed = new TreeMap<>();
        for (String node : usage.onlineNodes()) {
            boolean permitted = rule == null || rule.allows(node);
            if (permitted && (node.equals(keptNode) || canHost.test(sid, node))) {
                allowed.put(node, rule == null ? 0 : rule.priorityOf(node));
            }
        }
        return allowed;
    }

    private static SortedSet<String> ofHighestPriority(SortedMap<String, Integer> allowed) {
        int highest = allowed.isEmpty() ? 0 : Collections.max(allowed.values());
        SortedSet<String> nodes = new TreeSet<>();
        allowed.forEach((node, priority) -> {
            if (priority == highest) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    private Set<String> barredNodes(String sid) {
        Set<String> barred = new HashSet<>();
        rules.negativePartners(sid).forEach(partner -> barred.addAll(occupiedBy(partner)));
        return barred;
    }

    /** Counts the positive partners on each node. One that moves counts on its target. */
    private Map<String, Integer> votes(String sid) {
        Map<String, Integer> votes = new HashMap<>();
        for (String partner : rules.positivePartners(sid)) {
            List<String> occupied = occupiedBy(partner);
            if (!occupied.isEmpty()) {
                votes.merge(occupied.getLast(), 1, Integer::sum);
            }
        }
        return votes;
    }

    private List<String> occupiedBy(String sid) {
        ServiceEntry entry = status.services.get(sid);
        return entry == null ? List.of() : usage.occupiedBy(entry);
    }
}
