package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.MAX_MESSAGES;
import static org.quorate.config.key.TotemKeys.WINDOW_GROWTH;
import static org.quorate.config.key.TotemKeys.WINDOW_SIZE;

import org.quorate.totem.queue.SortQueue;
import org.quorate.totem.wire.OrfToken;

/**
 * Lets several small packets share a place in the window (docs/operating/speed.md). Under loss packets are cut to one datagram, and a window that
 * counted each would carry a 46th of its bytes. A rotation never has more bytes than the window in full packets, nor does the token count more.
 */
final class WindowGrowth {
    /** The token can ask for only so many packets in a rotation: beyond this the ring loses them faster than it repairs. */
    private static final int MANY_REQUESTS = OrfToken.MAX_REQUESTS * 3 / 4;

    private final RingState ring;
    private int factor = 1;
    private int packetBytes = 1;

    /** What this visit has sent, in parts of which a place has {@link #factor}. */
    private int parts;

    WindowGrowth(RingState ring) {
        this.ring = ring;
    }

    /** Grows by one with each visit, and halves when repairs fall behind. */
    void onVisit(OrfToken token, boolean mayGrow, int fullPacketBytes) {
        packetBytes = fullPacketBytes;
        parts = 0;
        int next = token.requestCount() >= MANY_REQUESTS ? factor / 2 : factor + 1;
        factor = mayGrow ? Math.clamp(next, 1, bound()) : 1;
    }

    /** A rotation stays far below what a sort queue holds. */
    private int bound() {
        long places = Integer.toUnsignedLong(ring.parameters.get(WINDOW_SIZE))
                + Integer.toUnsignedLong(ring.parameters.get(MAX_MESSAGES));
        long configured = Integer.toUnsignedLong(ring.parameters.get(WINDOW_GROWTH));
        return (int) Math.max(1, Math.min(configured, SortQueue.WINDOW / 4 / Math.max(1, places)));
    }

    /** Packets that may share a place. */
    int factor() {
        return factor;
    }

    void count(int bytes) {
        parts += Math.clamp(Math.ceilDiv((long) bytes * factor, packetBytes), 1, factor);
    }

    /** Places of the window that this visit has used. */
    int used() {
        return Math.ceilDiv(parts, factor);
    }
}
