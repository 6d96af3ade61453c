package org.quorate.simulation.terms;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Visits every state of {@link TermModel} that a number of faults can reach, those with fewer faults first. Repairs do not
 * count. States that differ only in the names of the nodes are visited once.
 */
final class ModelSearch {
    /**
     * The outcome of a search.
     *
     * @param faults the number of faults that the violation took, or up to which there is none
     * @param violation a loss or a needless wait, with the steps that lead to it; null if there is none
     */
    record Result(int states, int faults, @Nullable String violation) {}

    private final Cluster cluster;
    private final Set<LossCause> included;
    private final World start;
    private final List<int[]> namings = new ArrayList<>();

    /** The states of a single node, by ID, with the IDs that each has under all namings. */
    private final List<Machine> machines = new ArrayList<>();

    private final List<int @Nullable []> renamed = new ArrayList<>();
    private final Map<Machine.Key, Integer> machineIds = new HashMap<>();
    private final StateTable states;

    /** Prepares a search in which, of the documented causes of a loss, only the included ones arise. */
    ModelSearch(Cluster cluster, Set<LossCause> included) {
        this.cluster = cluster;
        this.included = included;
        this.start = World.initial(cluster);
        this.states = new StateTable(cluster.size + 1);
        addNamings(new int[0]);
    }

    private void addNamings(int[] begun) {
        if (begun.length == cluster.size) {
            namings.add(begun);
        }
        IntStream.range(0, cluster.size)
                .filter(name -> IntStream.of(begun).noneMatch(used -> used == name))
                .forEach(name -> addNamings(IntStream.concat(IntStream.of(begun), IntStream.of(name))
                        .toArray()));
    }

    /** Searches up to a number of faults, and ends at the first loss or needless wait. */
    Result run(int mostFaults) {
        states.add(row(start), -1);
        int visited = 0;
        int disturbed = 0;
        for (int faults = 0; ; faults++) {
            for (; visited < states.size(); visited++) {
                World world = world(visited);
                if (TermModel.violation(world) != null) {
                    return new Result(states.size(), faults, trace(visited));
                }
                expand(visited, world, false);
            }
            if (faults == mostFaults) {
                return new Result(states.size(), faults, null);
            }
            for (; disturbed < visited; disturbed++) {
                expand(disturbed, world(disturbed), true);
            }
        }
    }

    private void expand(int index, World world, boolean isFault) {
        TermModel.stepsFrom(world, included, isFault).forEach(step -> states.add(row(step.result()), index));
    }

    private int idOf(Machine machine) {
        return machineIds.computeIfAbsent(machine.key(), _ -> {
            machines.add(machine);
            renamed.add(null);
            return machines.size() - 1;
        });
    }

    private int[] idsUnderAllNamings(Machine machine) {
        int id = idOf(machine);
        int[] ids = renamed.get(id);
        if (ids == null) {
            ids = namings.stream()
                    .mapToInt(names -> idOf(machine.renamed(names)))
                    .toArray();
            renamed.set(id, ids);
        }
        return ids;
    }

    /** Returns the IDs of a state's nodes and its flags, under the naming that gives the lowest row. */
    private int[] row(World world) {
        int[][] ids = new int[cluster.size][];
        Arrays.setAll(ids, node -> idsUnderAllNamings(world.machines[node]));
        int[] best = {Integer.MAX_VALUE};
        int[] row = new int[cluster.size + 1];
        row[cluster.size] =
                (world.isWritten ? 1 : 0) | (world.isAfterBlackout ? 2 : 0) | (world.isWitnessFailing ? 4 : 0);
        for (int naming = 0; naming < namings.size(); naming++) {
            for (int node = 0; node < cluster.size; node++) {
                row[namings.get(naming)[node]] = ids[node][naming];
            }
            best = Arrays.compare(row, best) < 0 ? row.clone() : best;
        }
        return best;
    }

    private World world(int index) {
        int[] row = states.row(index);
        World world = new World(cluster, start.pool, new Machine[cluster.size]);
        Arrays.setAll(world.machines, node -> machines.get(row[node]));
        world.isWritten = (row[cluster.size] & 1) != 0;
        world.isAfterBlackout = (row[cluster.size] & 2) != 0;
        world.isWitnessFailing = (row[cluster.size] & 4) != 0;
        return world;
    }

    /** Returns a state's violation, the steps that lead to it, and the nodes' records. The run is replayed, so that the names stay. */
    private String trace(int index) {
        Deque<Integer> path = new ArrayDeque<>();
        for (int at = index; at > 0; at = states.parent(at)) {
            path.push(at);
        }
        StringBuilder text = new StringBuilder();
        World world = start;
        for (int next : path) {
            List<TermModel.Step> steps = new ArrayList<>(TermModel.stepsFrom(world, included, false));
            steps.addAll(TermModel.stepsFrom(world, included, true));
            TermModel.Step step = steps.stream()
                    .filter(each -> Arrays.equals(row(each.result()), states.row(next)))
                    .findFirst()
                    .orElseThrow();
            text.append("  ").append(step).append('\n');
            world = step.result();
        }
        for (int node = 0; node < cluster.size; node++) {
            text.append("    %c: %s%n".formatted('A' + node, world.machines[node]));
        }
        return TermModel.violation(world) + ":\n" + text;
    }
}
