package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.MAX_MESSAGES;
import static org.quorate.config.key.TotemKeys.WINDOW_GROWTH;
import static org.quorate.config.key.TotemKeys.WINDOW_SIZE;

import org.quorate.totem.queue.SortQueue;
import org.quorate.totem.wire.OrfToken;

/**
 * Lets several small packets share one slot of the flow control window (docs/internals/ring-optimizations.md). Under loss, packets
 * shrink to one datagram, and a window that counted each of them would carry only 1/46 of its usual bytes. A rotation
 * never carries more bytes than a window of full packets, and the token never counts more.
 */
final class FlowControlWindowScaler {
    /**
     * The number of retransmit requests at which the factor is halved. The token can carry only a limited number per
     * rotation, and beyond this the ring loses packets faster than it retransmits them.
     */
    private static final int MANY_REQUESTS = OrfToken.MAX_REQUESTS * 3 / 4;

    private final RingState ring;
    private int factor = 1;
    private int packetBytes = 1;

    /** The amount that this visit has sent, in units of which {@link #factor} make one slot. */
    private int parts;

    FlowControlWindowScaler(RingState ring) {
        this.ring = ring;
    }

    /** Adjusts the factor: it grows by one with each visit, and is halved when retransmissions fall behind. */
    void onVisit(OrfToken token, boolean mayGrow, int fullPacketBytes) {
        packetBytes = fullPacketBytes;
        parts = 0;
        int next = token.requestCount() >= MANY_REQUESTS ? factor / 2 : factor + 1;
        factor = mayGrow ? Math.clamp(next, 1, bound()) : 1;
    }

    /** Returns the largest factor, chosen so that a rotation stays far below the capacity of a sort queue. */
    private int bound() {
        long places = Integer.toUnsignedLong(ring.parameters.get(WINDOW_SIZE))
                + Integer.toUnsignedLong(ring.parameters.get(MAX_MESSAGES));
        long configured = Integer.toUnsignedLong(ring.parameters.get(WINDOW_GROWTH));
        return (int) Math.max(1, Math.min(configured, SortQueue.WINDOW / 4 / Math.max(1, places)));
    }

    /** Returns how many packets may share a slot. */
    int factor() {
        return factor;
    }

    void count(int bytes) {
        parts += Math.clamp(Math.ceilDiv((long) bytes * factor, packetBytes), 1, factor);
    }

    /** Returns how many window slots this visit has used. */
    int used() {
        return Math.ceilDiv(parts, factor);
    }
}
