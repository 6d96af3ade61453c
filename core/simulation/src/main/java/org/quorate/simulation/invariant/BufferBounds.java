package org.quorate.simulation.invariant;

import org.quorate.base.RingId;
import org.quorate.totem.wire.OrfToken;

/**
 * Checks that buffers are bounded (spec 20 §5.5, §2.3). No node has to keep more packets than the sort queue holds, a
 * token requests at most 30 retransmissions, and no packet is larger than the transport can carry.
 */
final class BufferBounds extends Invariant implements Invariant.OfTokens {
    /** The capacity of the sort queue in packets, from the last one released to the newest (spec 20 §5.5). */
    private static final int SORT_QUEUE = 16384;

    private static final int LARGEST_PACKET = 65536;

    @Override
    void onPacketSent(NodeIncarnation process, ObservedPacket packet) {
        if (packet.length() > LARGEST_PACKET) {
            violated(process + " sends " + packet + " of " + packet.length() + " bytes; the transport carries at most "
                    + LARGEST_PACKET);
        }
    }

    @Override
    public void onTokenSent(NodeIncarnation process, RingId ring, OrfToken token, long fingerprint, int length) {
        int unacknowledged = token.seq - token.aru;
        // The first token of a ring has an aru that is one below its sequence (spec 20 §5.3).
        if (unacknowledged < 0 || unacknowledged > SORT_QUEUE) {
            violated(process + " passes a token of ring " + ring + " with sequence "
                    + Integer.toUnsignedString(token.seq) + " and aru " + Integer.toUnsignedString(token.aru)
                    + "; the sort queues hold " + SORT_QUEUE);
        }
        if (token.requestCount() > OrfToken.MAX_REQUESTS || length > OrfToken.MAX_BYTES) {
            violated(process + " passes a token of " + length + " bytes that asks for " + token.requestCount()
                    + " packets");
        }
    }
}
