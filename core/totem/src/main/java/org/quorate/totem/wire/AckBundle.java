package org.quorate.totem.wire;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.quorate.base.wire.Endian;

/**
 * Acknowledgements of pmxcfs with their senders, in the form in which a token carries them and a node multicasts them (spec 60 §4.10).
 * Equal acknowledgements share an entry.
 *
 * <pre>
 *  0 the acknowledgement: 16 bytes of epoch, u64 position, u64 hash, u64 confirmed position
 * 40 u8 n, at least 1
 * 41 n × { u32 nodeid, u32 pid }
 * </pre>
 */
public final class AckBundle {
    /** The size of an acknowledgement without its sender, in bytes. */
    public static final int ACK_BYTES = 40;

    /** The offset of the hash in an acknowledgement. The hash depends on the contents of files. */
    public static final int HASH_AT = 24;

    /** This holds the equal acknowledgements of 94 members, and keeps the largest token within one Ethernet frame. */
    public static final int MAX_BYTES = 800;

    private static final int SENDERS_AT = ACK_BYTES + 1;
    private static final int SENDER_BYTES = 8;

    private final byte[] bytes = new byte[MAX_BYTES];
    private int length;

    /** Replaces the content. Malformed input leaves the bundle empty. */
    void decode(byte[] buffer, int offset, int size) {
        length = 0;
        if (size == 0 || size > MAX_BYTES) {
            return;
        }
        System.arraycopy(buffer, offset, bytes, 0, size);
        int entry = 0;
        while (entry + SENDERS_AT <= size && senders(entry) > 0) {
            entry = after(entry);
        }
        length = entry == size ? size : 0;
    }

    /** Writes {@link #length} bytes. */
    public void encode(byte[] buffer, int offset) {
        System.arraycopy(bytes, 0, buffer, offset, length);
    }

    /** Returns the encoded size, in bytes. */
    public int length() {
        return length;
    }

    public boolean isEmpty() {
        return length == 0;
    }

    public void clear() {
        length = 0;
    }

    /** Returns the node of the acknowledgement that was added first. There must be one. */
    public int firstNodeId() {
        return Endian.LITTLE.getInt(bytes, SENDERS_AT);
    }

    /** Adds the acknowledgement at an offset, and returns whether there was room for it. */
    public boolean add(int nodeId, int pid, byte[] ack, int offset) {
        int entry = 0;
        while (entry < length && !Arrays.equals(bytes, entry, entry + ACK_BYTES, ack, offset, offset + ACK_BYTES)) {
            entry = after(entry);
        }
        boolean isNew = entry == length;
        if (length + (isNew ? SENDERS_AT : 0) + SENDER_BYTES > MAX_BYTES) {
            return false;
        }
        if (isNew) {
            System.arraycopy(ack, offset, bytes, entry, ACK_BYTES);
            bytes[entry + ACK_BYTES] = 0;
            length += SENDERS_AT;
        }
        int end = after(entry);
        System.arraycopy(bytes, end, bytes, end + SENDER_BYTES, length - end);
        Endian.LITTLE.putInt(bytes, end, nodeId);
        Endian.LITTLE.putInt(bytes, end + Integer.BYTES, pid);
        bytes[entry + ACK_BYTES]++;
        length += SENDER_BYTES;
        return true;
    }

    /** Reports the offset of each hash in the encoded form. */
    public void forEachHash(IntConsumer offsets) {
        for (int entry = 0; entry < length; entry = after(entry)) {
            offsets.accept(entry + HASH_AT);
        }
    }

    private int senders(int entry) {
        return Byte.toUnsignedInt(bytes[entry + ACK_BYTES]);
    }

    private int after(int entry) {
        return entry + SENDERS_AT + senders(entry) * SENDER_BYTES;
    }
}
