package org.quorate.ha.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.ha.config.Rule;

/** Positive rules that are connected by shared resources (spec 75 §6.2). */
record PositiveAffinityGroup(List<Rule.ResourceAffinity> rules, SortedSet<String> resources) {
    /** Forms the clusters in one pass, as Proxmox does. They are never joined afterwards, so two may share a resource. */
    static List<PositiveAffinityGroup> of(List<Rule> rules) {
        List<PositiveAffinityGroup> clusters = new ArrayList<>();
        Map<String, Integer> firstCluster = new HashMap<>();
        for (Rule.ResourceAffinity rule : RuleChecks.affinities(rules, true).stream()
                .filter(each -> !each.resources().isEmpty())
                .sorted(Comparator.comparing((Rule each) -> each.resources().first())
                        .thenComparing(Rule::id))
                .toList()) {
            int index = rule.resources().stream()
                    .mapToInt(sid -> firstCluster.getOrDefault(sid, clusters.size()))
                    .min()
                    .orElseThrow();
            if (index == clusters.size()) {
                clusters.add(new PositiveAffinityGroup(new ArrayList<>(), new TreeSet<>()));
            }
            clusters.get(index).rules().add(rule);
            clusters.get(index).resources().addAll(rule.resources());
            rule.resources().forEach(sid -> firstCluster.merge(sid, index, Math::min));
        }
        return clusters;
    }
}
