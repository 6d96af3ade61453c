package org.quorate.totem;

import org.jspecify.annotations.Nullable;
import org.quorate.totem.queue.MessageBuffer;
import org.quorate.totem.queue.MessageBufferPool;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.TotemHeader;

/**
 * Packs small messages into one packet and fragments large ones (spec 20 §7.4). A packet is built behind space reserved
 * for its headers, which are written when it is complete, so each byte of a message is copied only once.
 */
final class MessagePacker {
    private static final int OWN_HEADERS_TWICE = 2 * McastMessage.HEADER_BYTES;
    private static final int MIN_NET_MTU = 128;
    private static final int MAX_NET_MTU = 65536 - OWN_HEADERS_TWICE;
    private static final int MAX_PARTS = 1024;
    private static final int MAX_FRAGMENT_NUMBER = 255;
    private static final int RESERVED_SLOTS = 2;
    private static final int RESERVED_AT_START = 1;

    /** Slots are counted as if a packet carried this many bytes less than it does (spec 20 §7.5). */
    private static final int RESERVATION_MARGIN = 24;

    private final RingState ring;
    private final MessageBufferPool pool;
    private final SendQueues queues;
    private final SrpStats stats;
    private final PacketLossEstimator losses;
    private final int queueSlots;
    private final McastMessage mcast = new McastMessage();
    private final int[] partLengths = new int[MAX_PARTS + 1];

    private int netMtu;
    private int packetLimit;
    private int packetWeight;
    private int dataStart;
    private @Nullable MessageBuffer packet;
    private int size;
    private int parts;
    private int continuation;
    private int nextFragment = 1;

    /**
     * Creates a packer.
     *
     * @param configured the MTU, as for {@link #setMtu}
     */
    MessagePacker(
            int configured,
            RingState ring,
            MessageBufferPool pool,
            SendQueues queues,
            SrpStats stats,
            PacketLossEstimator losses) {
        this.losses = losses;
        this.ring = ring;
        this.pool = pool;
        this.queues = queues;
        this.stats = stats;
        this.netMtu = effectiveMtu(configured);
        this.queueSlots = 4 * TotemMessageReassembler.MAX_APPLICATION_MESSAGE / netMtu;
    }

    /** Returns the packet size, in bytes, for a configured MTU (spec 20 §7.3). */
    static int effectiveMtu(int configured) {
        return Math.clamp((long) configured - OWN_HEADERS_TWICE, MIN_NET_MTU, MAX_NET_MTU);
    }

    /** Sets the MTU, which takes effect with the next packet. */
    void setMtu(int configured) {
        netMtu = effectiveMtu(configured);
    }

    /** Returns the size of a packet that has not been reduced because of loss. */
    int fullPacketBytes() {
        return netMtu;
    }

    // ------------------------------------------------------------------- room

    private int available() {
        return queueSlots - queues.used() - RESERVED_SLOTS;
    }

    private int slots(int bytes) {
        return bytes / (netMtu - RESERVATION_MARGIN) + 1;
    }

    /** Returns whether a message of this many bytes would be accepted. */
    boolean hasRoomFor(int bytes) {
        return available() >= slots(bytes + PackedMessageLayout.MAX_GROUP_HEADER_BYTES);
    }

    /** Returns how full the queue is, in percent (spec 20 §7.5). */
    int fillPercent() {
        return 100 - (available() - RESERVED_AT_START) * 100 / queueSlots;
    }

    // ------------------------------------------------------------------- send

    /** Accepts a message, or returns false if there is no room. */
    boolean send(TotemGroup group, byte[] header, byte[] payload, int offset, int length) {
        byte[] groupHeader = PackedMessageLayout.groupHeader(group);
        long total = (long) groupHeader.length + header.length + length;
        if (total > TotemMessageReassembler.MAX_APPLICATION_MESSAGE + TotemMessageReassembler.MAX_PACKET) {
            throw new IllegalArgumentException("a message of " + total + " bytes exceeds the maximum message size");
        }
        if (available() < slots((int) total + 2 * parts)) {
            return false;
        }
        int rest = header.length + length;
        append(groupHeader, 0, PackedMessageLayout.GROUP_NAMES_AT, false);
        append(
                groupHeader,
                PackedMessageLayout.GROUP_NAMES_AT,
                groupHeader.length - PackedMessageLayout.GROUP_NAMES_AT,
                rest == 0);
        append(header, 0, header.length, length == 0);
        append(payload, offset, length, true);
        if (partLengths[parts] != 0) {
            partLengths[++parts] = 0;
        }
        if (parts == MAX_PARTS) {
            emit(0);
        }
        return true;
    }

    /**
     * Appends one piece of a message; the last piece completes it. A piece that does not fit is spread over as many
     * packets as necessary.
     */
    private void append(byte[] piece, int offset, int length, boolean last) {
        int done = 0;
        while (done < length) {
            MessageBuffer target = openPacket();
            int max = packetLimit - 2 * (parts + 1);
            // The whole length counts, even if part of the piece has already been sent (spec 20 §7.4).
            if (length + size < max - 2) {
                copy(piece, offset + done, length - done, target);
                nextFragment = 1;
                return;
            }
            int count = Math.min(length - done, max - size);
            copy(piece, offset + done, count, target);
            done += count;
            parts++;
            emit(last && done == length ? 0 : takeFragmentNumber());
        }
    }

    private void copy(byte[] piece, int offset, int length, MessageBuffer target) {
        System.arraycopy(piece, offset, target.bytes, dataStart + size, length);
        size += length;
        partLengths[parts] += length;
    }

    private int takeFragmentNumber() {
        int number = nextFragment;
        nextFragment = number == MAX_FRAGMENT_NUMBER ? 1 : number + 1;
        return number;
    }

    private MessageBuffer openPacket() {
        MessageBuffer open = packet;
        if (open == null) {
            int bytes = Math.clamp(losses.packetBytes(), MIN_NET_MTU, netMtu);
            packetWeight = Math.ceilDiv(bytes * SendQueues.SLOT_WEIGHT, netMtu);
            packetLimit = bytes - PackedMessageLayout.FIXED_BYTES;
            dataStart =
                    McastMessage.HEADER_BYTES + PackedMessageLayout.FIXED_BYTES + 2 * Math.min(MAX_PARTS, packetLimit);
            open = pool.acquire(dataStart + packetLimit);
            packet = open;
        }
        return open;
    }

    /** Queues the partly filled packet if there is a free slot. It is called when the token arrives. */
    void flush() {
        if (parts > 0 && queues.used() < queueSlots - 1) {
            emit(0);
        }
    }

    /** Returns whether no message is waiting in a partly filled packet. */
    boolean isEmpty() {
        return parts == 0;
    }

    /**
     * Queues the partly filled packet before another queue comes into use. It belongs in the current queue, whether or
     * not there is a free slot.
     */
    void flushBeforeSwitch() {
        if (parts > 0) {
            emit(0);
        }
    }

    /** Completes the packet and queues it. */
    private void emit(int fragmented) {
        MessageBuffer full = openPacket();
        int headers = McastMessage.HEADER_BYTES + PackedMessageLayout.FIXED_BYTES + 2 * parts;
        full.offset = dataStart - headers;
        full.length = headers + size;
        mcast.header.encapsulated = TotemHeader.NOT_ENCAPSULATED;
        mcast.header.nodeId = ring.self;
        mcast.systemFrom = ring.self;
        mcast.encode(full.bytes, full.offset);
        int at = full.offset + McastMessage.HEADER_BYTES;
        PackedMessageLayout.encode(full.bytes, at, fragmented, continuation, parts, partLengths);
        MessageBuffer queued = rightSized(full);
        queued.weight = packetWeight;
        queues.add(queued);
        stats.mcastTx++;
        continuation = fragmented;
        packet = null;
        size = 0;
        parts = 0;
        partLengths[0] = 0;
    }

    /**
     * Copies a small packet into a smaller buffer, so that it does not tie up a large one for as long as it is stored.
     */
    private MessageBuffer rightSized(MessageBuffer full) {
        if (full.length > full.bytes.length / 4) {
            return full;
        }
        MessageBuffer copy = pool.copyOf(full.bytes, full.offset, full.length);
        pool.release(full);
        return copy;
    }
}
