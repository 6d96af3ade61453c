package org.quorate.totem;

import org.quorate.totem.wire.McastMessage;

/**
 * Estimates the ring's packet loss and derives the packet size from it (docs/internals/failure-detection.md). A packet is
 * retransmitted as a whole if one of its datagrams is missing at any member: at 5 % loss, only one 64 KiB packet in
 * eleven arrives. Each member chooses the size of its own packets.
 */
final class PacketLossEstimator {
    /** Both counts are halved when either exceeds its limit, so that they reflect the recent past. */
    private static final int MOST_DATAGRAMS = 4096;

    private static final int MOST_LOSSES = 64;

    /**
     * Packets are sized so that about one in this many has to be retransmitted. Larger packets would speed up small
     * messages at the cost of large ones, and smaller packets slow down both.
     */
    private static final int PACKETS_A_LOSS = 12;

    /** The minimum number of losses for an estimate. A single loss means nothing. */
    private static final int FEWEST_LOSSES = 2;

    private final TotemTransport below;
    private int datagrams;
    private int losses;

    PacketLossEstimator(TotemTransport below) {
        this.below = below;
    }

    /** Counts a packet of this many bytes that was sent or received for the first time. */
    void onPacket(int bytes) {
        FastLossRecovery repair = below.repair();
        if (repair != null) {
            datagrams += Math.ceilDiv(bytes, repair.datagramBytes());
            forget();
        }
    }

    /** Counts a packet that this member has requested or that any member has retransmitted. */
    void onLoss() {
        FastLossRecovery repair = below.repair();
        if (repair != null) {
            losses++;
            forget();
            // The links are probed, because the token may still get through while one link is dead.
            repair.probe();
        }
    }

    private void forget() {
        if (datagrams > MOST_DATAGRAMS || losses > MOST_LOSSES) {
            age();
        }
    }

    /** Halves both counts. This also runs every 1.5 s, so that an idle ring forgets old losses too. */
    void age() {
        datagrams /= 2;
        losses /= 2;
    }

    boolean isLossy() {
        return losses >= FEWEST_LOSSES && below.repair() != null;
    }

    /**
     * Returns the maximum size of a packet without its header, in bytes, or {@link Integer#MAX_VALUE} if there is no
     * loss.
     */
    int packetBytes() {
        FastLossRecovery repair = below.repair();
        if (repair == null || losses < FEWEST_LOSSES) {
            return Integer.MAX_VALUE;
        }
        return Math.max(1, datagrams / (losses * PACKETS_A_LOSS)) * repair.datagramBytes() - McastMessage.HEADER_BYTES;
    }
}
