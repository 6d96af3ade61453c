package org.quorate.system.differential.checker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks that the ring sequence number that the clients of a node see grows from one ring to the next, and never
 * decreases, even across restarts.
 */
final class RingSequence implements HistoryProperty {
    @Override
    public void check(RunHistory run, Consumer<String> wrong) {
        Map<Integer, ObservedRingId> highestOfNode = new HashMap<>();
        for (ClientHistory client : run.clients()) {
            if (client.name().client() != 1) {
                continue; // It runs at the same time as the first client.
            }
            int node = client.name().node();
            ObservedRingId before = highestOfNode.get(node);
            for (List<ObservedRingId> stream : streams(client)) {
                ObservedRingId last = before;
                for (ObservedRingId ring : stream) {
                    if (last != null && !last.equals(ring) && compare(last, ring) >= 0) {
                        wrong.accept("client " + client.name() + " is told of ring " + ring + " after ring " + last);
                    }
                    last = ring;
                }
                if (last != null) {
                    highestOfNode.merge(node, last, (a, b) -> compare(a, b) >= 0 ? a : b);
                }
            }
        }
    }

    private static int compare(ObservedRingId a, ObservedRingId b) {
        return Long.compareUnsigned(a.sequence(), b.sequence());
    }

    /**
     * Returns the rings of each notification type separately. A client that starts to track quorum during a
     * synchronization sees the nodes of the new ring, but the quorum state of the old one.
     */
    private static List<List<ObservedRingId>> streams(ClientHistory client) {
        return List.of(
                client.all(Observation.Ring.class).stream()
                        .map(Observation.Ring::ring)
                        .toList(),
                client.all(Observation.Nodes.class).stream()
                        .map(Observation.Nodes::ring)
                        .toList(),
                client.all(Observation.Quorum.class).stream()
                        .map(Observation.Quorum::ring)
                        .toList());
    }
}
