package org.quorate.ha.config;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** An affinity rule of rules.cfg. */
public sealed interface Rule {
    String id();

    SortedSet<String> resources();

    boolean positive();

    /**
     * Prefers or requires certain nodes, or avoids them.
     *
     * @param priorities by node, from 0 up; a higher priority is preferred
     * @param strict whether the nodes that are not preferred are forbidden
     * @param positive false if the rule prefers all nodes but the listed ones
     * @param isUnderstood false if the rule has an unknown key. That may invert it, as {@code affinity} did when Proxmox added it, so
     *     the rule decides where a service goes, but drives none off its node.
     */
    record NodeAffinity(
            String id,
            SortedSet<String> resources,
            SortedMap<String, Integer> priorities,
            boolean strict,
            boolean positive,
            boolean isUnderstood)
            implements Rule {
        public boolean prefers(String node) {
            return priorities.containsKey(node) == positive;
        }

        public boolean avoidsAll(Set<String> nodes) {
            return !positive && !nodes.isEmpty() && nodes.stream().noneMatch(this::prefers);
        }

        public boolean allows(String node) {
            return !strict || prefers(node);
        }

        /** Returns the priority of the node, which is -1 unless it is preferred. */
        public int priorityOf(String node) {
            return prefers(node) ? priorities.getOrDefault(node, 0) : -1;
        }
    }

    /** Keeps its resources on one node if it is positive, and on different nodes otherwise. */
    record ResourceAffinity(String id, SortedSet<String> resources, boolean positive) implements Rule {}

    /** Returns the rules of the file that are in force. The key {@code disable} turns a rule off even with the value 0. */
    static List<Rule> enabledIn(SectionFile rules) {
        Set<String> withUnknownKeys = rules.withUnknownKeys();
        return rules.sections().stream()
                .filter(section -> section.get("disable").isEmpty())
                .map(section -> of(section, !withUnknownKeys.contains(section.id())))
                .toList();
    }

    static Rule of(Section section) {
        return of(section, true);
    }

    private static Rule of(Section section, boolean isUnderstood) {
        SortedSet<String> resources =
                new TreeSet<>(PropertyValues.list(section.get("resources").orElse("")));
        boolean positive = section.get("affinity").orElse("positive").equals("positive");
        return section.type().equals("node-affinity")
                ? new NodeAffinity(
                        section.id(),
                        resources,
                        PropertyValues.priorities(section.get("nodes").orElse("")),
                        section.flag("strict", false),
                        positive,
                        isUnderstood)
                : new ResourceAffinity(section.id(), resources, positive);
    }
}
