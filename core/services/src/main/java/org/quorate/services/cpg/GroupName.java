package org.quorate.services.cpg;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.services.framework.ServiceHeader;

/**
 * The name of a process group, which is up to 128 arbitrary bytes (spec 30 §1.4). It takes 136 bytes on the wire: a u32
 * length at offset 0, 4 bytes of padding, and char[128] at offset 8. The bytes beyond the length are arbitrary.
 */
public final class GroupName {
    /** The maximum length of a name, in bytes. */
    public static final int MAX_LENGTH = 128;

    static final int FIELD_BYTES = 136;
    private static final int VALUE = 8;

    private static final byte[] PMXCFS_DATABASE = "pve_dcdb_v1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PMXCFS_STATUS = "pve_kvstore_v1".getBytes(StandardCharsets.US_ASCII);

    private final byte[] name;

    private GroupName(byte[] name) {
        this.name = name;
    }

    /**
     * Creates a name from a copy of the bytes.
     *
     * @throws IllegalArgumentException if it is longer than {@link #MAX_LENGTH}; a client should then get NAME_TOO_LONG
     */
    public static GroupName of(byte[] name) {
        if (name.length > MAX_LENGTH) {
            throw new IllegalArgumentException("a group name has at most 128 bytes, not " + name.length);
        }
        return new GroupName(name.clone());
    }

    /** Works like {@link #of(byte[])} on the UTF-8 encoding of the text. */
    public static GroupName of(String name) {
        return of(name.getBytes(StandardCharsets.UTF_8));
    }

    static @Nullable GroupName decode(Endian order, byte[] buffer, int offset) {
        int length = order.getInt(buffer, offset);
        if (length < 0 || length > MAX_LENGTH) {
            return null;
        }
        return new GroupName(Arrays.copyOfRange(buffer, offset + VALUE, offset + VALUE + length));
    }

    void put(byte[] message, int offset) {
        ServiceHeader.OWN.putInt(message, offset, name.length);
        System.arraycopy(name, 0, message, offset + VALUE, name.length);
    }

    /** Returns whether the field at the offset holds this name, without decoding it. */
    boolean isAt(Endian order, byte[] buffer, int offset) {
        int length = order.getInt(buffer, offset);
        return length == name.length && Arrays.equals(name, 0, length, buffer, offset + VALUE, offset + VALUE + length);
    }

    /**
     * Returns whether this is the group in which pmxcfs orders writes. pmxcfs counts the terminating NUL as part of the
     * name.
     */
    boolean isPmxcfsDatabase() {
        return Arrays.equals(name, 0, textLength(), PMXCFS_DATABASE, 0, PMXCFS_DATABASE.length);
    }

    /** Returns whether this is one of the two groups of pmxcfs. */
    boolean isPmxcfs() {
        return isPmxcfsDatabase() || Arrays.equals(name, 0, textLength(), PMXCFS_STATUS, 0, PMXCFS_STATUS.length);
    }

    /** Returns a copy of the bytes. */
    public byte[] toBytes() {
        return name.clone();
    }

    /** Compares the names as C strings, as corosync does, and breaks ties by comparing all bytes. */
    static int compareAsText(GroupName a, GroupName b) {
        int text = Arrays.compareUnsigned(a.name, 0, a.textLength(), b.name, 0, b.textLength());
        return text != 0 ? text : Arrays.compareUnsigned(a.name, b.name);
    }

    private int textLength() {
        for (int i = 0; i < name.length; i++) {
            if (name[i] == 0) {
                return i;
            }
        }
        return name.length;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GroupName that && Arrays.equals(name, that.name);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(name);
    }

    /** Formats the name for logs: printable bytes unchanged, a backslash doubled, and all others as {@code \xNN}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (byte b : name) {
            if (b == '\\') {
                text.append("\\\\");
            } else if (b >= 0x20 && b <= 0x7E) {
                text.append((char) b);
            } else {
                text.append(String.format("\\x%02X", b & 0xFF));
            }
        }
        return text.toString();
    }
}
