package org.quorate.totem;

import org.quorate.totem.queue.MessageBuffer;
import org.quorate.totem.queue.MessageBufferPool;
import org.quorate.totem.queue.SendQueue;
import org.quorate.totem.wire.McastMessage;

/**
 * Holds the packets that wait for the token: regular messages, synchronisation messages and, in recovery, the old
 * ring's messages (spec 20 §7.7).
 *
 * <p>A message of several packets must not be interleaved with packets from the other queue, or the receivers lose it.
 * Complete packets that are left over from a synchronisation are sent at the next packet boundary after its end;
 * corosync would keep them until the next synchronisation.
 */
final class SendQueues {
    /** The weight of a packet that was packed for the full size. Packets of reduced size share slots. */
    static final int SLOT_WEIGHT = 1024;

    private static final int FRAGMENTED_AT = McastMessage.HEADER_BYTES + 4;

    private final RingState ring;
    private final TotemLog log;
    private final SendQueue regular;
    private final SendQueue trans;
    private final SendQueue retransmit;
    private boolean insideRegularMessage;
    private boolean insideTransMessage;

    /**
     * Whether the transitional queue starts with the rest of a message whose beginning was sent during a
     * synchronisation. No receiver could reassemble that message now.
     */
    private boolean transStuck;

    private Runnable flush = () -> {};

    SendQueues(RingState ring, MessageBufferPool pool, TotemLog log) {
        this.ring = ring;
        this.log = log;
        regular = new SendQueue(pool);
        trans = new SendQueue(pool);
        retransmit = new SendQueue(pool);
    }

    /**
     * Sets the action that flushes a partly filled packet into the current queue before another queue comes into use.
     */
    void onSwitch(Runnable flushPacket) {
        flush = flushPacket;
    }

    SendQueue retransmit() {
        return retransmit;
    }

    /** Returns the number of used slots in the queue that accepts new messages. */
    int used() {
        return Math.ceilDiv((ring.waitingTransAck ? trans : regular).weight(), SLOT_WEIGHT);
    }

    void add(MessageBuffer packet) {
        (ring.waitingTransAck ? trans : regular).add(packet);
    }

    /** Returns the backlog for flow control (spec 20 §5.2.1). */
    int backlog() {
        return switch (ring.state) {
            case OPERATIONAL -> ring.waitingTransAck ? trans.size() : regular.size() + trans.size();
            case RECOVERY -> retransmit.size();
            case GATHER, COMMIT -> 0;
        };
    }

    /** Returns whether there is anything that may be sent at this visit. */
    boolean hasNext() {
        return !source().isEmpty();
    }

    MessageBuffer next() {
        SendQueue source = source();
        MessageBuffer packet = source.remove();
        if (source == regular) {
            insideRegularMessage = isFragmented(packet);
        } else if (source == trans) {
            insideTransMessage = isFragmented(packet);
        }
        return packet;
    }

    private SendQueue source() {
        if (ring.state == TotemState.RECOVERY) {
            return retransmit;
        }
        if (ring.waitingTransAck) {
            return trans;
        }
        boolean transFirst = !trans.isEmpty() && !transStuck && (insideTransMessage || !insideRegularMessage);
        return transFirst ? trans : regular;
    }

    private static boolean isFragmented(MessageBuffer packet) {
        return packet.bytes[packet.offset + FRAGMENTED_AT] != 0;
    }

    /**
     * Switches to the transitional queue, so that the services' synchronisation messages are sent before all waiting
     * ones.
     */
    void beginSynchronization() {
        flush.run();
        ring.waitingTransAck = true;
        transStuck = false;
        log.debug("waiting_trans_ack changed to %d", 1);
    }

    void endSynchronization() {
        flush.run();
        ring.waitingTransAck = false;
        transStuck = insideTransMessage;
        log.debug("waiting_trans_ack changed to %d", 0);
    }
}
