package org.quorate.system.differential.checker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rings that clients were told of, one after the other. They are not told of one that changes again before its nodes have
 * synchronised. Nodes may have been apart in that, and then have different last messages of the ring before, and lose what was half sent;
 * corosync does not tell its clients, and it shows only in the sequence of the next ring. Quorate tells its clients that the others left.
 */
final class RingPaths {
    /** In the place of the ring that a client was in before it was told of one. */
    static final String BEGINNING = "the beginning";

    /** What the sequence grows by, from the highest in the rings that come together (spec 20 §5). */
    private static final long STEP = 4;

    private final Map<ClientName, List<String>> paths = new HashMap<>();

    private record Stay(ClientName client, String ring) {}

    /** For clients of Quorate: the nodes that were in the group from the start of a ring until the next one, without a break. */
    private final Map<Stay, Set<Integer>> steadyNodes = new HashMap<>();

    RingPaths(RunHistory run) {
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
                        // A client that has left the group hears of nobody else's leaving.
                        group.clear();
                        steady.clear();
                    }
                }
            }
        }
    }

    /** Whether a client's node was certainly never apart from another node on the way from one ring of its path to the next. */
    boolean stayedWith(ClientHistory client, int node, String ring, String next) {
        return isDirect(ring, next)
                || steadyNodes
                        .getOrDefault(new Stay(client.name(), ring), Set.of())
                        .contains(node);
    }

    /** Beginning with {@link #BEGINNING}, without repetitions. */
    List<String> of(ClientHistory client) {
        return paths.getOrDefault(client.name(), List.of());
    }

    /**
     * Whether nodes of one ring have been in no other before they came to the next. The sequence tells only if nobody of a higher one came
     * too, as in three of four changes; else the answer is no.
     */
    static boolean isDirect(String ring, String next) {
        return !ring.equals(BEGINNING)
                && Long.compareUnsigned(
                                RingName.parse(next).sequence(),
                                RingName.parse(ring).sequence() + STEP)
                        <= 0;
    }

    /** As {@link #stayedWith(ClientHistory, int, String, String)}, for all the way. */
    boolean stayedWith(ClientHistory client, int node, List<String> way) {
        for (int i = 1; i < way.size(); i++) {
            if (!stayedWith(client, node, way.get(i - 1), way.get(i))) {
                return false;
            }
        }
        return true;
    }
}
