package org.quorate.totem;

import static org.quorate.base.BrokenInvariantException.require;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.totem.queue.MessageBuffer;
import org.quorate.totem.queue.MessageBufferPool;
import org.quorate.totem.queue.SequenceNumbers;
import org.quorate.totem.queue.SortQueue;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.TotemHeader;

/**
 * Stores received messages by sequence number, maintains the aru, delivers the messages in order, and frees them (spec
 * 20 §5.5).
 */
final class TotalOrderBuffer {
    private final RingState ring;
    private final TotemLog log;
    private final MessageBufferPool pool;
    private final TotemMessageReassembler reassembler;
    private SortQueue regular;
    private SortQueue recovery;
    private RingObserver observer = RingObserver.NONE;

    /** Whether delivery stops at {@link #lastDeliverable} until the token comes back. */
    private boolean isWithholding;

    private int lastDeliverable;

    TotalOrderBuffer(RingState ring, TotemLog log, MessageBufferPool pool, TotemMessageReassembler reassembler) {
        this.ring = ring;
        this.log = log;
        this.pool = pool;
        this.reassembler = reassembler;
        this.regular = new SortQueue(pool);
        this.recovery = new SortQueue(pool);
    }

    void observe(RingObserver newObserver) {
        observer = newObserver;
    }

    SortQueue regular() {
        return regular;
    }

    SortQueue recovery() {
        return recovery;
    }

    /** Returns the queue that holds the messages of the current ring. */
    SortQueue current() {
        return ring.state == TotemState.RECOVERY ? recovery : regular;
    }

    /**
     * Stores a received message of the current ring, unless it is a duplicate or outside the window.
     *
     * @return whether it was stored
     */
    boolean store(McastMessage header, byte[] buffer, int offset, int length) {
        SortQueue queue = current();
        int seq = header.seq;
        boolean isNew = queue.isInRange(seq) && !queue.contains(seq);
        if (isNew) {
            queue.put(seq, pool.copyOf(buffer, offset, length));
            if (SequenceNumbers.lt(ring.highSeqReceived, seq)) {
                ring.highSeqReceived = seq;
            }
        }
        advanceAru();
        return isNew;
    }

    /** Advances this node's aru over the messages that are present without a gap. */
    void advanceAru() {
        SortQueue queue = current();
        while (ring.aru != ring.highSeqReceived && queue.contains(ring.aru + 1)) {
            ring.aru++;
        }
    }

    /**
     * Suspends delivery after this number until {@link #stopWithholding}. This applies only while the ring is
     * operational; recovery delivers everything.
     */
    void withholdAfter(int seq) {
        isWithholding = true;
        lastDeliverable = seq;
    }

    void stopWithholding() {
        isWithholding = false;
    }

    private boolean isNextWithheld() {
        return isWithholding && ring.state == TotemState.OPERATIONAL && ring.highDelivered == lastDeliverable;
    }

    /** Delivers the next messages in order, up to and including {@code end}, and stops at the first gap. */
    void deliver(int end) {
        if (log.isTrace()) {
            log.trace("Delivering %x to %x", ring.highDelivered, end);
        }
        while (isBefore(end) && !isNextWithheld()) {
            MessageBuffer message = regular.get(ring.highDelivered + 1);
            if (message == null) {
                return;
            }
            ring.highDelivered++;
            handUp(message);
        }
    }

    /**
     * Delivers the rest of the old ring's messages in the transitional configuration. Gaps are skipped, and so are the
     * messages of nodes that are not in the new ring, because they may depend on the missing ones.
     */
    void deliverRemaining(int end) {
        while (isBefore(end) && regular.isInRange(ring.highDelivered + 1)) {
            MessageBuffer message = regular.get(++ring.highDelivered);
            if (message != null && ring.deliverMembers.contains(originator(message))) {
                handUp(message);
            }
        }
    }

    private boolean isBefore(int end) {
        int range = end - ring.highDelivered;
        return range != 0 && Integer.compareUnsigned(range, SortQueue.WINDOW) < 0 && !ring.left;
    }

    private void handUp(MessageBuffer message) {
        if (log.isTrace()) {
            log.trace("Delivering MCAST message with seq %x to pending delivery queue", ring.highDelivered);
        }
        observer.onDeliver(message.bytes, message.offset, message.length);
        Endian order = orderOf(message);
        int payload = message.offset + McastMessage.HEADER_BYTES;
        reassembler.receive(
                TotemHeader.nodeId(message.bytes, message.offset, order),
                order,
                message.bytes,
                payload,
                message.length - McastMessage.HEADER_BYTES);
    }

    /** Frees the messages that all members have received (spec 20 §5.1 step 5). */
    void release(int upTo) {
        if (SequenceNumbers.lt(ring.lastReleased, upTo)) {
            if (log.isTrace()) {
                log.trace("releasing messages up to and including %x", upTo);
            }
            regular.release(upTo);
            ring.lastReleased = upTo;
        }
    }

    /**
     * Makes the queue of the newly installed ring the regular one, and discards what is left of the old ring (spec 20
     * §5.6 step 10).
     */
    void installRecoveryQueue() {
        SortQueue old = regular;
        regular = recovery;
        recovery = old;
        recovery.clear(ring.seqOrigin);
    }

    /**
     * Returns the highest number that is present, up to the highest received, or the ring's origin if there is none
     * (spec 20 §5.6 step 11).
     */
    int highestPresent() {
        int seq = ring.highSeqReceived;
        while (seq != ring.seqOrigin && regular.isInRange(seq) && !regular.contains(seq)) {
            seq--;
        }
        return seq;
    }

    /** Checks the cheap invariants. It runs after each input. */
    void check() {
        if (ring.state == TotemState.OPERATIONAL) {
            int kept = ring.highDelivered + 1 - regular.head();
            require(kept >= 0 && kept <= SortQueue.WINDOW, "no message is freed before it is delivered", this);
        }
    }

    void audit() {
        SortQueue queue = current();
        for (int seq = ring.aru; queue.isInRange(seq) && seq != ring.seqOrigin; seq--) {
            require(queue.contains(seq), "every message up to the aru is stored until it is freed", this);
        }
        require(!queue.contains(ring.aru + 1), "the aru is as high as it can be", this);
    }

    @Override
    public String toString() {
        return "the sort queue at " + Integer.toHexString(current().head()) + ", " + ring;
    }

    static int originator(MessageBuffer message) {
        return McastMessage.systemFrom(message.bytes, message.offset, orderOf(message));
    }

    private static Endian orderOf(MessageBuffer message) {
        @Nullable Endian order = TotemHeader.byteOrder(message.bytes, message.offset);
        return order == null ? Endian.LITTLE : order;
    }
}
