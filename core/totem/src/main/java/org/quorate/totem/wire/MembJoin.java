package org.quorate.totem.wire;

import org.quorate.base.wire.Endian;

/**
 * The join message, which carries the proc and failed sets of a node in GATHER (spec 20 §2.6). With {@code nodeid} 0
 * in the header, it is a leave message.
 *
 * <pre>
 * 13 u32 system_from
 * 17 u32 proc_list_entries p
 * 21 u32 failed_list_entries f
 * 25 u64 ring_seq
 * 33 p × u32 proc_list, f × u32 failed_list
 * .. u64 incarnation, only if it is not 0
 * </pre>
 *
 * <p>The incarnation is a Quorate extension. corosync does not send it and ignores any bytes after the lists.
 */
public final class MembJoin {
    /** The maximum number of nodes in a cluster, and therefore in each list. */
    public static final int MAX_PROCESSORS = 384;

    /**
     * Ring sequences at or above this limit come from a broken or hostile node, because their successors would wrap
     * around.
     */
    public static final long RING_SEQ_LIMIT = 1L << 62;

    /** The mark of a Quorate node in the header's {@code encapsulated} field, which is 0 in corosync's joins. */
    public static final int OF_QUORATE = 'Q';

    /**
     * The mark that replaces {@link #OF_QUORATE} in the joins of a tentative gather, which follows an exit notice
     * (docs/internals/failure-detection.md#daemon-crash).
     */
    public static final int TENTATIVE = 'X';

    private static final int SYSTEM_FROM_AT = 13;
    private static final int PROC_COUNT_AT = 17;
    private static final int FAILED_COUNT_AT = 21;
    private static final int RING_SEQ_AT = 25;
    private static final int LISTS_AT = 33;

    /** The size of the largest join that this node sends, in bytes. */
    public static final int MAX_BYTES = LISTS_AT + 2 * MAX_PROCESSORS * 4 + Long.BYTES;

    public final TotemHeader header = new TotemHeader();
    public int systemFrom;
    public long ringSeq;
    public int[] procList = {};
    public int[] failedList = {};

    /** The random number that identifies the sender's process; 0 if it has none. */
    public long incarnation;

    public DecodeResult decode(byte[] buffer, int offset, int length, Endian order) {
        if (length < LISTS_AT) {
            return DecodeResult.TOO_SHORT;
        }
        int procCount = order.getInt(buffer, offset + PROC_COUNT_AT);
        int failedCount = order.getInt(buffer, offset + FAILED_COUNT_AT);
        if (procCount < 0 || procCount > MAX_PROCESSORS || failedCount < 0 || failedCount > MAX_PROCESSORS) {
            return DecodeResult.CORRUPT;
        }
        if (length < LISTS_AT + 4 * (procCount + failedCount)) {
            return DecodeResult.TOO_SHORT;
        }
        header.decode(buffer, offset, order);
        systemFrom = order.getInt(buffer, offset + SYSTEM_FROM_AT);
        ringSeq = order.getLong(buffer, offset + RING_SEQ_AT);
        procList = decodeList(buffer, offset + LISTS_AT, procCount, order);
        failedList = decodeList(buffer, offset + LISTS_AT + 4 * procCount, failedCount, order);
        int end = LISTS_AT + 4 * (procCount + failedCount);
        incarnation = length == end + Long.BYTES ? order.getLong(buffer, offset + end) : 0;
        return DecodeResult.VALID;
    }

    /** Returns the bytes written, at most {@link #MAX_BYTES}. */
    public int encode(byte[] buffer, int offset) {
        Endian le = Endian.LITTLE;
        header.encode(buffer, offset, MessageType.MEMB_JOIN);
        le.putInt(buffer, offset + SYSTEM_FROM_AT, systemFrom);
        le.putInt(buffer, offset + PROC_COUNT_AT, procList.length);
        le.putInt(buffer, offset + FAILED_COUNT_AT, failedList.length);
        le.putLong(buffer, offset + RING_SEQ_AT, ringSeq);
        int at = encodeList(buffer, offset + LISTS_AT, procList);
        at = encodeList(buffer, at, failedList);
        if (incarnation != 0) {
            le.putLong(buffer, at, incarnation);
            at += Long.BYTES;
        }
        return at - offset;
    }

    public boolean isLeave() {
        return header.nodeId == 0;
    }

    /**
     * Returns whether this is a leave message that the sender's machine sent after the process had exited. No other
     * leave message has an incarnation.
     */
    public boolean isExitNotice() {
        return isLeave() && incarnation != 0;
    }

    /**
     * Returns whether the sender is in a tentative gather, so that its failed list has only processes that have exited.
     */
    public boolean isTentative() {
        return !isLeave() && header.encapsulated == TENTATIVE;
    }

    private static int[] decodeList(byte[] buffer, int offset, int count, Endian order) {
        int[] list = new int[count];
        for (int i = 0; i < count; i++) {
            list[i] = order.getInt(buffer, offset + 4 * i);
        }
        return list;
    }

    private static int encodeList(byte[] buffer, int offset, int[] list) {
        int at = offset;
        for (int id : list) {
            Endian.LITTLE.putInt(buffer, at, id);
            at += 4;
        }
        return at;
    }
}
