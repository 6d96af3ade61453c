package org.quorate.totem;

import org.quorate.totem.wire.McastMessage;

/**
 * How much the ring loses, and how large packets may be then (docs/operating/failures.md). A packet is sent again as a whole if one of its datagrams
 * is missing at one member: at 5 % loss only one in eleven of 64 KiB arrives. Each member chooses the size of its own packets.
 */
final class LossGauge {
    /** Both counts are halved when one is beyond its bound, so that they tell of the recent past. */
    private static final int MOST_DATAGRAMS = 4096;

    private static final int MOST_LOSSES = 64;

    /** Packets are to be so small that one of so many is sent again. */
    private static final int PACKETS_A_LOSS = 12;

    /** One loss is no measure. */
    private static final int FEWEST_LOSSES = 2;

    private final TotemTransport below;
    private int datagrams;
    private int losses;

    LossGauge(TotemTransport below) {
        this.below = below;
    }

    /** A packet of so many bytes was sent or received for the first time. */
    void onPacket(int bytes) {
        LossRepair repair = below.repair();
        if (repair != null) {
            datagrams += Math.ceilDiv(bytes, repair.datagramBytes());
            forget();
        }
    }

    /** A packet is asked for by this member, or sent again by any. */
    void onLoss() {
        LossRepair repair = below.repair();
        if (repair != null) {
            losses++;
            forget();
            // a link that is dead in one place may let the token pass
            repair.probe();
        }
    }

    private void forget() {
        if (datagrams > MOST_DATAGRAMS || losses > MOST_LOSSES) {
            age();
        }
    }

    /** Also every 1.5 s, so that a quiet ring forgets, too. */
    void age() {
        datagrams /= 2;
        losses /= 2;
    }

    boolean isLossy() {
        return losses >= FEWEST_LOSSES && below.repair() != null;
    }

    /** What a packet may have behind its header, in bytes; {@link Integer#MAX_VALUE} where nothing gets lost. */
    int packetBytes() {
        LossRepair repair = below.repair();
        if (repair == null || losses < FEWEST_LOSSES) {
            return Integer.MAX_VALUE;
        }
        return Math.max(1, datagrams / (losses * PACKETS_A_LOSS)) * repair.datagramBytes() - McastMessage.HEADER_BYTES;
    }
}
