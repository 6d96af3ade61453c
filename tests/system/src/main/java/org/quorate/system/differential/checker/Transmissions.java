package org.quorate.system.differential.checker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines which messages may have been partly sent when the ring changed. A message that does not fit into the rest
 * of a packet continues in the next, and the rest of a long message may be sent in the next ring. A node that was in
 * both rings with the sender delivers the message, but a new node has only its end. corosync then also drops the
 * messages that follow that end in the same packets, and Quorate does not. Once a node has delivered one message of
 * another node, it delivers all later ones.
 */
final class Transmissions {
    /**
     * The origin of a message.
     *
     * @param ring the index, in the sender's path, of the last ring that it had seen when it sent the message
     */
    private record Sending(ClientHistory sender, int ring) {}

    private final RingPaths paths;
    private final Map<String, Sending> sendings = new HashMap<>();

    Transmissions(RunHistory run, RingPaths paths) {
        this.paths = paths;
        run.clients().forEach(this::read);
    }

    private void read(ClientHistory client) {
        String ring = RingPaths.BEGINNING;
        int place = 0;
        for (Observation observation : client.observations()) {
            switch (observation) {
                case Observation.Ring next -> {
                    place += next.ring().toString().equals(ring) ? 0 : 1;
                    ring = next.ring().toString();
                }
                case Observation.Sent message -> sendings.put(message.id(), new Sending(client, place));
                default -> {
                    // The other observations neither send a message nor change the ring.
                }
            }
        }
    }

    /** Returns the node that sent a message, or 0 if none did. */
    int node(String id) {
        Sending sending = sendings.get(id);
        return sending == null ? 0 : sending.sender.name().node();
    }

    /**
     * Returns whether a message that others received in a ring may have begun in an earlier ring that this client did
     * not share with the sender.
     */
    boolean mayLack(ClientHistory client, String id, String ring) {
        Sending sending = sendings.get(id);
        if (sending == null) {
            return false;
        }
        List<String> way = new ArrayList<>();
        List<String> path = paths.of(sending.sender);
        for (String next : path.subList(sending.ring, path.size())) {
            if (next.equals(ring)) {
                break;
            }
            way.add(next);
        }
        way.add(ring);
        boolean isAlong =
                Collections.indexOfSubList(paths.of(client), way) >= 0 && paths.stayedWith(client, node(id), way);
        return way.size() > 1 && !isAlong;
    }
}
