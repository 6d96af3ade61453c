package org.quorate.ha.config;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** An affinity rule of rules.cfg. */
public sealed interface Rule {
    String id();

    SortedSet<String> resources();

    /**
     * Prefers or requires certain nodes.
     *
     * @param priorities by node, from 0 up; a higher priority is preferred
     * @param strict whether other nodes are forbidden
     */
    record NodeAffinity(String id, SortedSet<String> resources, SortedMap<String, Integer> priorities, boolean strict)
            implements Rule {}

    /** Keeps its resources on one node if it is positive, and on different nodes otherwise. */
    record ResourceAffinity(String id, SortedSet<String> resources, boolean positive) implements Rule {}

    /** Returns the rules of the file that are in force. The key {@code disable} turns a rule off even with the value 0. */
    static List<Rule> enabledIn(SectionFile rules) {
        return rules.sections().stream()
                .filter(section -> section.get("disable").isEmpty())
                .map(Rule::of)
                .toList();
    }

    static Rule of(Section section) {
        SortedSet<String> resources =
                new TreeSet<>(PropertyValues.list(section.get("resources").orElse("")));
        return section.type().equals("node-affinity")
                ? new NodeAffinity(
                        section.id(),
                        resources,
                        PropertyValues.priorities(section.get("nodes").orElse("")),
                        section.flag("strict", false))
                : new ResourceAffinity(
                        section.id(),
                        resources,
                        section.get("affinity").orElse("").equals("positive"));
    }
}
