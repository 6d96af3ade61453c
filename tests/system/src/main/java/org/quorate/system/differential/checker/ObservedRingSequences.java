package org.quorate.system.differential.checker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The sequence of rings that each client saw. Clients do not see a ring that changes again before its nodes have
 * synchronized. Nodes may have been partitioned in such a ring. They then have different last messages of the previous
 * ring, and lose partly sent messages. corosync does not notify its clients of this, so it shows only in the sequence
 * number of the next ring. Quorate notifies its clients that the others left.
 */
final class ObservedRingSequences {
    /** The placeholder for the ring that a client was in before it saw its first ring. */
    static final String BEGINNING = "the beginning";

    /** The increment of the ring sequence number, counted from the highest one among the merging rings (spec 20 §5). */
    private static final long STEP = 4;

    private final Map<ClientName, List<String>> paths = new HashMap<>();

    private record Stay(ClientName client, String ring) {}

    /** For clients of Quorate: the nodes that were in the group from the start of a ring until the next one, without a break. */
    private final Map<Stay, Set<Integer>> steadyNodes = new HashMap<>();

    ObservedRingSequences(RunHistory run) {
        for (ClientHistory client : run.clients()) {
            if (!run.isOnCorosync(client)) {
                readSteadyNodes(client);
            }
            List<String> path = new ArrayList<>(List.of(BEGINNING));
            for (Observation.Ring next : client.all(Observation.Ring.class)) {
                if (!next.ring().toString().equals(path.getLast())) {
                    path.add(next.ring().toString());
                }
            }
            paths.put(client.name(), path);
        }
    }

    private void readSteadyNodes(ClientHistory client) {
        Set<Integer> group = new HashSet<>();
        Set<Integer> steady = new HashSet<>();
        for (Observation observation : client.observations()) {
            if (observation instanceof Observation.Ring next) {
                steady = steadyNodes.computeIfAbsent(
                        new Stay(client.name(), next.ring().toString()), _ -> new HashSet<>(group));
            } else if (observation instanceof Observation.Group change) {
                group.clear();
                change.members().forEach(member -> group.add(member.node()));
                for (Observation.Member member : change.left()) {
                    steady.remove(member.node());
                    if (member.node() == client.name().node() && member.pid() == client.pid()) {
                        // A client that has left the group is not notified when others leave.
                        group.clear();
                        steady.clear();
                    }
                }
            }
        }
    }

    /**
     * Returns whether a client's node was certainly never partitioned from another node between two consecutive rings
     * of its path.
     */
    boolean stayedWith(ClientHistory client, int node, String ring, String next) {
        return isDirect(ring, next)
                || steadyNodes
                        .getOrDefault(new Stay(client.name(), ring), Set.of())
                        .contains(node);
    }

    /** Returns the rings that a client saw, beginning with {@link #BEGINNING} and without repetitions. */
    List<String> of(ClientHistory client) {
        return paths.getOrDefault(client.name(), List.of());
    }

    /**
     * Returns whether the nodes of one ring certainly went to the next without an intermediate ring. The sequence
     * number proves this only if no node from a ring with a higher number joined too, which holds for three of four
     * changes. Otherwise the result is false.
     */
    static boolean isDirect(String ring, String next) {
        return !ring.equals(BEGINNING)
                && Long.compareUnsigned(
                                ObservedRingId.parse(next).sequence(),
                                ObservedRingId.parse(ring).sequence() + STEP)
                        <= 0;
    }

    /** Works like {@link #stayedWith(ClientHistory, int, String, String)}, for a whole sequence of rings. */
    boolean stayedWith(ClientHistory client, int node, List<String> way) {
        for (int i = 1; i < way.size(); i++) {
            if (!stayedWith(client, node, way.get(i - 1), way.get(i))) {
                return false;
            }
        }
        return true;
    }
}
