package org.quorate.base.wire;

import java.util.Arrays;

/** Appends numbers and bytes to an array that grows as needed. Unlike the JDK's streams, it takes no lock for each field. */
public class ByteWriter {
    private static final int INITIAL_BYTES = 128;

    private final Endian order;
    private byte[] bytes;
    private int size;

    public ByteWriter(Endian order) {
        this(order, new byte[INITIAL_BYTES]);
    }

    /** Creates an empty writer that overwrites the buffer, until it needs a larger one. */
    public ByteWriter(Endian order, byte[] buffer) {
        this.order = order;
        this.bytes = buffer;
    }

    /** Returns the current array, whose first {@link #size} bytes have been written. The next write may replace it. */
    public final byte[] buffer() {
        return bytes;
    }

    public final int size() {
        return size;
    }

    public final byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    public final void clear() {
        size = 0;
    }

    /**
     * Ensures that there is space for this many more bytes.
     *
     * @throws ArithmeticException if the content would reach 2 GiB
     */
    public final void reserve(int more) {
        if (bytes.length - size < more) {
            grow(more);
        }
    }

    private void grow(int more) {
        bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), 2 * bytes.length));
    }

    public final void u8(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    public final void u32(int value) {
        reserve(Integer.BYTES);
        order.putInt(bytes, size, value);
        size += Integer.BYTES;
    }

    public final void u64(long value) {
        reserve(Long.BYTES);
        order.putLong(bytes, size, value);
        size += Long.BYTES;
    }

    public final void raw(byte[] source, int offset, int length) {
        reserve(length);
        System.arraycopy(source, offset, bytes, size, length);
        size += length;
    }

    /** Appends the length as a u32, and then the bytes. */
    public final void sized(byte[] source) {
        u32(source.length);
        raw(source, 0, source.length);
    }
}
