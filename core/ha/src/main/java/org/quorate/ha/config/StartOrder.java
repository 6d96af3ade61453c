package org.quorate.ha.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ResourceType.Trait;

/** What the property {@code after} means for all services together. Services that it connects form a group, which runs on one node. */
public final class StartOrder {
    private final SortedMap<String, Resource> resources;
    private final Map<String, List<String>> dependents = new HashMap<>();
    private final Map<String, Integer> depths = new HashMap<>();
    private final Map<String, SortedSet<String>> groups = new HashMap<>();
    private final Map<String, OnIsolation> containments = new HashMap<>();

    public StartOrder(SortedMap<String, Resource> resources) {
        this.resources = resources;
        Map<String, Integer> open = new HashMap<>();
        Deque<String> ready = new ArrayDeque<>();
        for (String sid : resources.keySet()) {
            List<String> before = known(sid);
            before.forEach(each ->
                    dependents.computeIfAbsent(each, _ -> new ArrayList<>()).add(sid));
            open.put(sid, before.size());
            if (before.isEmpty()) {
                ready.add(sid);
            }
        }
        while (!ready.isEmpty()) {
            String sid = ready.remove();
            place(sid);
            for (String dependent : dependents.getOrDefault(sid, List.of())) {
                if (open.merge(dependent, -1, Integer::sum) == 0) {
                    ready.add(dependent);
                }
            }
        }
        dependents.keySet().forEach(this::collectGroup);
    }

    private List<String> known(String sid) {
        return prerequisites(sid).stream()
                .distinct()
                .filter(each -> resources.containsKey(each))
                .toList();
    }

    /** A service cannot stay paused while something that it uses is stopped. An address is only taken away for a while. */
    private void place(String sid) {
        List<String> before = known(sid);
        depths.put(sid, before.stream().mapToInt(each -> depth(each) + 1).max().orElse(0));
        Resource resource = resources.get(sid);
        OnIsolation wanted =
                resource == null ? OnIsolation.KILL : resource.options().onIsolation();
        List<OnIsolation> below = before.stream()
                .filter(each -> !Trait.STATELESS.appliesTo(each))
                .map(this::onIsolation)
                .toList();
        boolean canPause = Trait.PAUSABLE.appliesTo(sid) && below.stream().allMatch(OnIsolation::mayPause);
        if (wanted.mayPause() && !canPause) {
            containments.put(sid, OnIsolation.KILL);
        } else {
            containments.put(sid, wanted.mayPause() && below.contains(OnIsolation.AUTO) ? OnIsolation.AUTO : wanted);
        }
    }

    private void collectGroup(String first) {
        SortedSet<String> group = new TreeSet<>();
        Deque<String> next = new ArrayDeque<>(List.of(first));
        while (!next.isEmpty()) {
            String sid = next.remove();
            if (groups.putIfAbsent(sid, group) == null) {
                group.add(sid);
                next.addAll(known(sid));
                next.addAll(dependents.getOrDefault(sid, List.of()));
            }
        }
    }

    /** Returns what the service names in {@code after}, whether or not that exists. */
    public List<String> prerequisites(String sid) {
        Resource resource = resources.get(sid);
        return resource == null ? List.of() : resource.options().after();
    }

    /** Returns the services that need this one, directly or not, in the order in which they are stopped. */
    public List<String> dependents(String sid) {
        SortedSet<String> found = new TreeSet<>();
        Deque<String> next = new ArrayDeque<>(dependents.getOrDefault(sid, List.of()));
        while (!next.isEmpty()) {
            String dependent = next.remove();
            if (!dependent.equals(sid) && found.add(dependent)) {
                next.addAll(dependents.getOrDefault(dependent, List.of()));
            }
        }
        return found.stream()
                .sorted(Comparator.comparingInt(each -> -depth(each)))
                .toList();
    }

    /** Returns whether the service waits for itself, or for one that does. It then never starts. */
    public boolean isCyclic(String sid) {
        return resources.containsKey(sid) && !depths.containsKey(sid);
    }

    /** Returns the length of the service's longest chain of prerequisites. */
    public int depth(String sid) {
        return depths.getOrDefault(sid, 0);
    }

    /** Returns the service's group with the service itself, or an empty set if it is in none. */
    public SortedSet<String> group(String sid) {
        return Collections.unmodifiableSortedSet(groups.getOrDefault(sid, Collections.emptySortedSet()));
    }

    /** Returns how the guard contains the service, which is {@code kill} if it cannot be paused. */
    public OnIsolation onIsolation(String sid) {
        Resource resource = resources.get(sid);
        boolean resets = resource != null && resource.options().onIsolation() == OnIsolation.RESET;
        return containments.getOrDefault(sid, resets ? OnIsolation.RESET : OnIsolation.KILL);
    }

    /** Returns these rules, and a positive rule for each group. */
    public List<Rule> withImpliedRules(List<Rule> rules) {
        List<Rule> all = new ArrayList<>(rules);
        for (String sid : new TreeSet<>(groups.keySet())) {
            if (group(sid).first().equals(sid)) {
                all.add(new Rule.ResourceAffinity(ruleOf(sid), group(sid), true));
            }
        }
        return all;
    }

    /** Returns the id of the rule that the group of a service implies. No rule of a file can have it. */
    public String ruleOf(String sid) {
        return "start order of " + (group(sid).isEmpty() ? sid : group(sid).first());
    }
}
