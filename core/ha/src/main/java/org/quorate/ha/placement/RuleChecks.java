package org.quorate.ha.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.config.Rule;

/** Finds the rules that cannot be satisfied together (spec 75 §6.2). All checks see all rules, so a bad rule takes others along. */
public final class RuleChecks {
    public static final String AVOIDS_ALL_NODES = "a negative rule cannot name all nodes";
    public static final String EXCEEDS_NODES = "rule defines more resources than available nodes";

    private final SortedMap<String, List<String>> findings = new TreeMap<>();
    private final Map<String, List<Rule.NodeAffinity>> nodeRulesBySid = new TreeMap<>();
    private final List<Rule> rules;
    private final List<Rule.ResourceAffinity> negatives;
    private final List<PositiveAffinityGroup> clusters;

    private RuleChecks(List<Rule> rules) {
        this.rules = rules;
        negatives = affinities(rules, false);
        clusters = PositiveAffinityGroup.of(rules);
        for (Rule rule : rules) {
            if (rule instanceof Rule.NodeAffinity nodeRule) {
                rule.resources()
                        .forEach(sid -> nodeRulesBySid
                                .computeIfAbsent(sid, _ -> new ArrayList<>())
                                .add(nodeRule));
            }
        }
    }

    /** Returns the reasons against each rule that has any, by the rule's id. A reason can repeat. */
    public static SortedMap<String, List<String>> findings(List<Rule> rules, Set<String> nodes) {
        RuleChecks checks = new RuleChecks(rules);
        checks.checkNodeRulesOverlap();
        checks.checkSizes(nodes.size());
        checks.checkAvoidedNodes(nodes);
        checks.checkContradictions();
        checks.checkPriorities();
        checks.checkClustersAgainstNodeRules();
        checks.checkNegativesAgainstNodeRules(nodes);
        return checks.findings;
    }

    static List<Rule.ResourceAffinity> affinities(List<Rule> rules, boolean positive) {
        return rules.stream()
                .flatMap(rule -> rule instanceof Rule.ResourceAffinity affinity && affinity.positive() == positive
                        ? Stream.of(affinity)
                        : Stream.empty())
                .toList();
    }

    private void report(Collection<? extends Rule> offenders, String reason) {
        offenders.forEach(rule ->
                findings.computeIfAbsent(rule.id(), _ -> new ArrayList<>()).add(reason));
    }

    private Collection<Rule.NodeAffinity> nodeRulesOf(Set<String> resources) {
        SortedMap<String, Rule.NodeAffinity> byId = new TreeMap<>();
        resources.forEach(
                sid -> nodeRulesBySid.getOrDefault(sid, List.of()).forEach(rule -> byId.put(rule.id(), rule)));
        return byId.values();
    }

    private void checkNodeRulesOverlap() {
        nodeRulesBySid.forEach((sid, nodeRules) -> {
            if (nodeRules.size() > 1) {
                report(nodeRules, "resource '" + sid + "' is already used in another node affinity rule");
            }
        });
    }

    private void checkSizes(int nodeCount) {
        report(
                rules.stream()
                        .filter(rule -> rule instanceof Rule.ResourceAffinity
                                && rule.resources().size() < 2)
                        .toList(),
                "rule is ineffective as there are less than two resources");
        report(
                negatives.stream()
                        .filter(rule -> rule.resources().size() > nodeCount)
                        .toList(),
                EXCEEDS_NODES);
    }

    private void checkAvoidedNodes(Set<String> nodes) {
        report(
                rules.stream()
                        .filter(rule -> rule instanceof Rule.NodeAffinity nodeRule && nodeRule.avoidsAll(nodes))
                        .toList(),
                AVOIDS_ALL_NODES);
    }

    private void checkContradictions() {
        Map<String, List<Integer>> clustersBySid = new HashMap<>();
        for (int i = 0; i < clusters.size(); i++) {
            for (String sid : clusters.get(i).resources()) {
                clustersBySid.computeIfAbsent(sid, _ -> new ArrayList<>()).add(i);
            }
        }
        for (Rule.ResourceAffinity negative : negatives) {
            SortedMap<Integer, Integer> shared = new TreeMap<>();
            negative.resources()
                    .forEach(sid -> clustersBySid
                            .getOrDefault(sid, List.of())
                            .forEach(index -> shared.merge(index, 1, Integer::sum)));
            shared.forEach((index, count) -> {
                if (count > 1) {
                    report(
                            List.of(negative),
                            "rule shares two or more resources with a positive resource affinity rule");
                    report(
                            clusters.get(index).rules(),
                            "rule shares two or more resources with a negative resource affinity rule");
                }
            });
        }
    }

    private void checkPriorities() {
        for (Rule rule : rules) {
            Collection<Rule.NodeAffinity> nodeRules =
                    rule instanceof Rule.ResourceAffinity ? nodeRulesOf(rule.resources()) : List.of();
            if (nodeRules.stream()
                    .anyMatch(each ->
                            each.priorities().values().stream().distinct().count() > 1)) {
                report(List.of(rule), "resources are in node affinity rules with multiple priorities");
                report(
                        nodeRules,
                        "resources are in a resource affinity rule and cannot be in a node affinity rule with multiple priorities");
            }
        }
    }

    private void checkClustersAgainstNodeRules() {
        for (PositiveAffinityGroup cluster : clusters) {
            Collection<Rule.NodeAffinity> nodeRules = nodeRulesOf(cluster.resources());
            if (nodeRules.size() > 1) {
                report(cluster.rules(), "resources are in multiple node affinity rules");
                report(
                        nodeRules,
                        "at least one resource is in a positive resource affinity rule and there are other resources in at least"
                                + " one other node affinity rule already");
            }
        }
    }

    private void checkNegativesAgainstNodeRules(Set<String> all) {
        for (Rule.ResourceAffinity negative : negatives) {
            Collection<Rule.NodeAffinity> nodeRules = nodeRulesOf(negative.resources());
            long restricted = negative.resources().stream()
                    .filter(nodeRulesBySid::containsKey)
                    .count();
            long nodes = nodeRules.stream()
                    .flatMap(rule -> rule.positive()
                            ? rule.priorities().keySet().stream()
                            : all.stream().filter(rule::prefers))
                    .distinct()
                    .count();
            if (restricted > nodes) {
                report(
                        List.of(negative),
                        "two or more resources are restricted to less nodes than available to the resources");
                report(
                        nodeRules,
                        "at least one resource is in a negative resource affinity rule and this rule would restrict these to"
                                + " less nodes than available to the resources");
            }
        }
    }
}
