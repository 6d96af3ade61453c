package org.quorate.ha.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.ha.config.Rule;

/** What the rules that passed their checks mean for each service (spec 75 §6.2). */
public final class CompiledRules {
    private final SortedMap<String, List<String>> dropped;
    private final Map<String, Rule.NodeAffinity> nodeRules = new HashMap<>();
    private final Map<String, List<PositiveAffinityGroup>> clusters = new HashMap<>();
    private final Map<String, SortedSet<String>> negatives = new HashMap<>();

    private CompiledRules(List<Rule> all, Set<String> nodes) {
        dropped = RuleChecks.findings(all, nodes);
        List<Rule> rules =
                all.stream().filter(rule -> !dropped.containsKey(rule.id())).toList();
        for (Rule rule : rules) {
            if (rule instanceof Rule.NodeAffinity nodeRule) {
                rule.resources().forEach(sid -> nodeRules.put(sid, nodeRule));
            }
        }
        RuleChecks.affinities(rules, false).forEach(rule -> keepApart(rule.resources(), rule.resources()));
        Map<String, Rule.NodeAffinity> ownNodeRules = new HashMap<>(nodeRules);
        Map<String, List<String>> ownNegatives = new HashMap<>();
        negatives.forEach((sid, partners) -> ownNegatives.put(sid, List.copyOf(partners)));
        for (PositiveAffinityGroup cluster : PositiveAffinityGroup.of(rules)) {
            SortedSet<String> members = cluster.resources();
            members.forEach(
                    sid -> clusters.computeIfAbsent(sid, _ -> new ArrayList<>()).add(cluster));
            keepApart(
                    members,
                    members.stream()
                            .flatMap(sid -> ownNegatives.getOrDefault(sid, List.of()).stream())
                            .toList());
            members.stream()
                    .map(ownNodeRules::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresent(rule -> members.forEach(sid -> nodeRules.putIfAbsent(sid, rule)));
        }
    }

    /**
     * Checks and compiles rules.
     *
     * @param nodes the nodes in the master's {@code node_status}
     */
    public static CompiledRules of(List<Rule> rules, Set<String> nodes) {
        return new CompiledRules(rules, nodes);
    }

    private void keepApart(Collection<String> some, Collection<String> others) {
        for (String one : some) {
            for (String other : others) {
                if (!one.equals(other)) {
                    negatives.computeIfAbsent(one, _ -> new TreeSet<>()).add(other);
                    negatives.computeIfAbsent(other, _ -> new TreeSet<>()).add(one);
                }
            }
        }
    }

    /** Returns the reasons against each rule that was left out, by its id. */
    public SortedMap<String, List<String>> dropped() {
        return dropped;
    }

    /** Returns the node rule that holds for the service, which may be that of a positive partner. */
    public Optional<Rule.NodeAffinity> nodeRule(String sid) {
        return Optional.ofNullable(nodeRules.get(sid));
    }

    /** Returns the services that are kept on the same node as this one. */
    public SortedSet<String> positivePartners(String sid) {
        SortedSet<String> partners = new TreeSet<>();
        clusters.getOrDefault(sid, List.of()).forEach(cluster -> partners.addAll(cluster.resources()));
        partners.remove(sid);
        return partners;
    }

    /** Returns the services that are kept on other nodes than this one. */
    public SortedSet<String> negativePartners(String sid) {
        return Collections.unmodifiableSortedSet(negatives.getOrDefault(sid, Collections.emptySortedSet()));
    }
}
