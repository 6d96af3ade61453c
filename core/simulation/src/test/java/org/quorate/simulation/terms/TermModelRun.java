package org.quorate.simulation.terms;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;

/** Runs the searches for a mutant of the table or the rule, the cheapest first. It is loaded together with the mutant. */
public final class TermModelRun implements LongFunction<String> {
    private record Bound(Cluster cluster, int faults) {}

    private static final List<Bound> BOUNDS = List.of(
            new Bound(Cluster.TWO_NODES_WITH_QDEVICE, 3),
            new Bound(Cluster.TWO_NODE, 3),
            new Bound(Cluster.TWO_NODES_WITH_WITNESS, 3),
            new Bound(Cluster.THREE_NODES, 3),
            new Bound(Cluster.FOUR_NODES_WITH_QDEVICE, 2),
            new Bound(Cluster.TWO_NODES_WITH_QDEVICE, 4),
            new Bound(Cluster.TWO_NODES_WITH_WITNESS, 4),
            new Bound(Cluster.THREE_NODES_WITH_ONE_MEMBER, 3),
            new Bound(Cluster.THREE_NODES, 4));

    /** The number of searches. */
    public static final int SEARCHES = BOUNDS.size();

    /** The unmodified code is asked again for each mutant. */
    private static final Map<Bound, String> RESULTS = new HashMap<>();

    /** Returns the violation that a search finds, or an empty string if there is none. The searches count from 1. */
    @Override
    public String apply(long search) {
        synchronized (RESULTS) {
            return RESULTS.computeIfAbsent(
                    BOUNDS.get(Math.toIntExact(search - 1)),
                    bound -> Objects.requireNonNullElse(
                            new ModelSearch(bound.cluster(), Set.of())
                                    .run(bound.faults())
                                    .violation(),
                            ""));
        }
    }
}
