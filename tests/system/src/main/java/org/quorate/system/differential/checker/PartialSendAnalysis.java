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
final class PartialSendAnalysis {
    /**
     * The origin of a message.
     *
     * @param ring the index, in the sender's path, of the last ring that it had seen when it sent the message
     */
    private record MessageOrigin(ClientHistory sender, int ring) {}

    private final ObservedRingSequences paths;
    private final Map<String, MessageOrigin> sendings = new HashMap<>();

    PartialSendAnalysis(RunHistory run, ObservedRingSequences paths) {
        this.paths = paths;
        run.clients().forEach(this::read);
    }

    private void read(ClientHistory client) {
        String ring = ObservedRingSequences.BEGINNING;
        int place = 0;
        for (Observation observation : client.observations()) {
            switch (observation) {
                case Observation.Ring next -> {
                    place += next.ring().toString().equals(ring) ? 0 : 1;
                    ring = next.ring().toString();
                }
                case Observation.Sent message -> sendings.put(message.id(), new MessageOrigin(client, place));
                default -> {
                    // The other observations neither send a message nor change the ring.
                }
            }
        }
    }

    /** Returns the node that sent a message, or 0 if none did. */
    int node(String id) {
        MessageOrigin messageOrigin = sendings.get(id);
        return messageOrigin == null ? 0 : messageOrigin.sender.name().node();
    }

    /**
     * Returns whether a message that others received in a ring may have begun in an earlier ring that this client did
     * not share with the sender.
     */
    boolean mayLack(ClientHistory client, String id, String ring) {
        MessageOrigin messageOrigin = sendings.get(id);
        if (messageOrigin == null) {
            return false;
        }
        List<String> way = new ArrayList<>();
        List<String> path = paths.of(messageOrigin.sender);
        for (String next : path.subList(messageOrigin.ring, path.size())) {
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
