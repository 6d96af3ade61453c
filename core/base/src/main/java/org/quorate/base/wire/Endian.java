package org.quorate.base.wire;

/**
 * Reads and writes integers in byte arrays at any (unaligned) offset, in one of the two byte orders. Totem messages come in
 * their sender's order, so decoders take the {@code Endian} found in the header; knet headers are always {@link #BIG}.
 *
 * <p>Callers check lengths first; an offset outside the array throws {@link IndexOutOfBoundsException}.
 *
 * <p>A {@code VarHandle} would be faster only with the optimizing compiler, which the daemons do not use. The quick compiler expands each
 * access into hundreds of bytes of code.
 */
public enum Endian {
    LITTLE,
    BIG;

    /** Reads an unsigned byte. The byte order does not matter; the method exists for symmetry. */
    public static int getU8(byte[] buffer, int offset) {
        return buffer[offset] & 0xFF;
    }

    /** Reads an unsigned 16-bit number, 0..65535. */
    public int getU16(byte[] buffer, int offset) {
        int first = buffer[offset] & 0xFF;
        int second = buffer[offset + 1] & 0xFF;
        return this == BIG ? first << 8 | second : second << 8 | first;
    }

    public int getInt(byte[] buffer, int offset) {
        int value = (buffer[offset] & 0xFF)
                | (buffer[offset + 1] & 0xFF) << 8
                | (buffer[offset + 2] & 0xFF) << 16
                | buffer[offset + 3] << 24;
        return this == BIG ? Integer.reverseBytes(value) : value;
    }

    public long getLong(byte[] buffer, int offset) {
        long first = getInt(buffer, offset) & 0xFFFF_FFFFL;
        long second = getInt(buffer, offset + 4) & 0xFFFF_FFFFL;
        return this == BIG ? first << 32 | second : second << 32 | first;
    }

    /** Writes the low 16 bits of {@code value}. */
    public void putShort(byte[] buffer, int offset, int value) {
        buffer[offset] = (byte) (this == BIG ? value >> 8 : value);
        buffer[offset + 1] = (byte) (this == BIG ? value : value >> 8);
    }

    public void putInt(byte[] buffer, int offset, int value) {
        int bits = this == BIG ? Integer.reverseBytes(value) : value;
        buffer[offset] = (byte) bits;
        buffer[offset + 1] = (byte) (bits >> 8);
        buffer[offset + 2] = (byte) (bits >> 16);
        buffer[offset + 3] = (byte) (bits >> 24);
    }

    public void putLong(byte[] buffer, int offset, long value) {
        putInt(buffer, offset, (int) (this == BIG ? value >> 32 : value));
        putInt(buffer, offset + 4, (int) (this == BIG ? value : value >> 32));
    }
}
