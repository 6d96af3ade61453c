package org.quorate.totem;

import org.quorate.base.wire.Endian;

/**
 * Defines the layout of the packed messages inside an mcast, and of the group header at the front of each
 * message (spec 20 §7.1, §7.2).
 *
 * <pre>
 * packet   0 u16 version 0
 *          2 u16 type 0
 *          4 u8  fragmented     0, or the fragment number under which the last part continues
 *          5 u8  continuation   0, or the number of the packet whose last part the first one continues
 *          6 u16 msg_count n
 *          8 n × u16 msg_len, then the parts
 * message  0 u16 group_count g
 *          2 g × u16 group_len, the names, then the payload
 * </pre>
 */
public final class PackedMessageLayout {
    /** The number of bytes before the part lengths. */
    public static final int FIXED_BYTES = 8;
    /** The number of bytes before the lengths of the group names. */
    public static final int GROUP_COUNT_BYTES = 2;

    /** The maximum number of groups that one message can name. */
    public static final int MAX_GROUPS = 32;

    /** The offset of the name in a message to a single group. */
    static final int GROUP_NAMES_AT = 4;

    static final int MAX_GROUP_HEADER_BYTES = 8;

    private static final int FRAGMENTED_AT = 4;
    private static final int CONTINUATION_AT = 5;
    private static final int COUNT_AT = 6;
    private static final int LENGTHS_AT = 8;

    private static final byte[] SERVICES_HEADER = headerOf(TotemGroup.SERVICES);
    private static final byte[] SYNC_HEADER = headerOf(TotemGroup.SYNC);

    private PackedMessageLayout() {}

    /** Returns the header of a message to a single group. The array is shared and must not be modified. */
    static byte[] groupHeader(TotemGroup group) {
        return switch (group) {
            case SERVICES -> SERVICES_HEADER;
            case SYNC -> SYNC_HEADER;
        };
    }

    private static byte[] headerOf(TotemGroup group) {
        byte[] name = group.nameBytes();
        byte[] header = new byte[GROUP_NAMES_AT + name.length];
        Endian.LITTLE.putShort(header, 0, 1);
        Endian.LITTLE.putShort(header, GROUP_COUNT_BYTES, name.length);
        System.arraycopy(name, 0, header, GROUP_NAMES_AT, name.length);
        return header;
    }

    static void encode(byte[] buffer, int offset, int fragmented, int continuation, int parts, int[] partLengths) {
        Endian le = Endian.LITTLE;
        le.putInt(buffer, offset, 0);
        buffer[offset + FRAGMENTED_AT] = (byte) fragmented;
        buffer[offset + CONTINUATION_AT] = (byte) continuation;
        le.putShort(buffer, offset + COUNT_AT, parts);
        for (int i = 0; i < parts; i++) {
            le.putShort(buffer, offset + LENGTHS_AT + 2 * i, partLengths[i]);
        }
    }

    /** Returns the fragment number under which the last part continues, or 0 if that part is complete. */
    public static int fragmented(byte[] buffer, int offset) {
        return Endian.getU8(buffer, offset + FRAGMENTED_AT);
    }

    /** Returns the fragment number that the first part continues, or 0 if that part begins a message. */
    public static int continuation(byte[] buffer, int offset) {
        return Endian.getU8(buffer, offset + CONTINUATION_AT);
    }

    /** Returns the number of parts. */
    public static int count(byte[] buffer, int offset, Endian order) {
        return order.getU16(buffer, offset + COUNT_AT);
    }

    /** Returns the length of one part, in bytes. */
    public static int partLength(byte[] buffer, int offset, int part, Endian order) {
        return order.getU16(buffer, offset + LENGTHS_AT + 2 * part);
    }

    /** Returns whether the group name of {@code length} bytes is that of the given group. */
    public static boolean isName(TotemGroup group, byte[] buffer, int offset, int length) {
        if (length != group.nameLength()) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (buffer[offset + i] != group.nameByte(i)) {
                return false;
            }
        }
        return true;
    }
}
