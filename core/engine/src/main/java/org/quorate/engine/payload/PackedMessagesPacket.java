package org.quorate.engine.payload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.totem.PackedMessageLayout;

/**
 * One packet of packed messages (spec 20 §7.1): its parts, the first bytes of each, and the locations of all its
 * copies.
 */
final class PackedMessagesPacket {
    /** The number of bytes kept of each part. It is enough for the group names and the header of a message. */
    static final int HEAD_BYTES = 256;

    final Endian order;
    /** The fragment number under which the last part continues in a later packet, or 0 if it is complete. */
    final int fragmented;
    /** The fragment number of the packet whose last part the first part continues, or 0 if it starts a message. */
    final int continuation;

    private final long sum;
    private final int[] bounds;
    private final byte[][] heads;
    private final List<MessageByteLocations.Part> copies = new ArrayList<>(1);

    private PackedMessagesPacket(Endian order, byte[] bytes, int offset, int[] bounds, MessageByteLocations.Part part) {
        this.order = order;
        this.fragmented = PackedMessageLayout.fragmented(bytes, offset);
        this.continuation = PackedMessageLayout.continuation(bytes, offset);
        this.sum = sum(bytes, offset, part.length());
        this.bounds = bounds;
        this.heads = new byte[bounds.length - 1][];
        for (int i = 0; i < heads.length; i++) {
            int begin = offset + bounds[i];
            heads[i] = Arrays.copyOfRange(bytes, begin, begin + Math.min(length(i), HEAD_BYTES));
        }
        copies.add(part);
    }

    private static long sum(byte[] bytes, int offset, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, offset, length);
        return sum.getValue();
    }

    /** Parses a packet. If it holds no valid message, zeroes everything after its headers and returns {@code null}. */
    static @Nullable PackedMessagesPacket read(Endian order, byte[] bytes, int offset, MessageByteLocations.Part part) {
        if (part.length() < PackedMessageLayout.FIXED_BYTES) {
            part.blankFrom(0);
            return null;
        }
        int count = PackedMessageLayout.count(bytes, offset, order);
        int headers = PackedMessageLayout.FIXED_BYTES + 2 * count;
        if (part.length() < headers) {
            part.blankFrom(PackedMessageLayout.FIXED_BYTES);
            return null;
        }
        int[] bounds = new int[count + 1];
        bounds[0] = headers;
        for (int i = 0; i < count; i++) {
            bounds[i + 1] = bounds[i] + PackedMessageLayout.partLength(bytes, offset, i, order);
        }
        if (bounds[count] != part.length()) {
            part.blankFrom(headers);
            return null;
        }
        return count == 0 ? null : new PackedMessagesPacket(order, bytes, offset, bounds, part);
    }

    boolean isLike(PackedMessagesPacket other) {
        return sum == other.sum && Arrays.equals(bounds, other.bounds);
    }

    void addCopy(MessageByteLocations.Part part) {
        copies.add(part);
    }

    int parts() {
        return heads.length;
    }

    int length(int part) {
        return bounds[part + 1] - bounds[part];
    }

    /** Returns the first bytes of a part, at most {@link #HEAD_BYTES}. */
    byte[] head(int part) {
        return heads[part];
    }

    /** Zeroes a part from the given byte onward, in all copies. */
    void blank(int part, int from) {
        copies.forEach(copy -> copy.blank(bounds[part] + from, bounds[part + 1]));
    }
}
