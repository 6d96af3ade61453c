package org.quorate.host;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Finds classes in {@code lib/modules}, the file of the Java runtime that holds them all. The JDK has no API for it. */
final class RuntimeImageIndex {
    static final int BLOCK_BYTES = 4096;

    private static final int MAGIC = 0xCAFEDADA;
    private static final int VERSION_1_0 = 0x10000;
    private static final int HEADER_BYTES = 28;

    // The kinds of an entry's attributes.
    private static final int END = 0;
    private static final int MODULE = 1;
    private static final int PACKAGE = 2;
    private static final int OFFSET = 5;
    private static final int COMPRESSED_SIZE = 6;
    private static final int SIZE = 7;

    private final ByteBuffer index;
    private final int entries;
    private final int attributesAt;
    private final int stringsAt;
    private final int contentAt;

    private RuntimeImageIndex(ByteBuffer index) {
        this.index = index;
        entries = index.getInt(16);
        attributesAt = HEADER_BYTES + 2 * Integer.BYTES * entries;
        stringsAt = attributesAt + index.getInt(20);
        contentAt = stringsAt + index.getInt(24);
    }

    /**
     * Returns the numbers of the blocks that hold the index and the wanted classes.
     *
     * @param wanted modules such as {@code java.base}, and packages such as {@code java/beans}
     * @throws IOException if the file cannot be read or has an unknown format
     */
    static BitSet blocksOf(Path image, Set<String> wanted) throws IOException {
        ByteBuffer header = read(image, HEADER_BYTES);
        if (header.getInt(0) != MAGIC || header.getInt(4) != VERSION_1_0) {
            throw new IOException(image + " has an unknown format");
        }
        return new RuntimeImageIndex(read(image, new RuntimeImageIndex(header).contentAt)).blocksOf(wanted);
    }

    private static ByteBuffer read(Path image, int length) throws IOException {
        byte[] bytes = new byte[length];
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "r")) {
            file.readFully(bytes);
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    }

    private BitSet blocksOf(Set<String> wanted) {
        BitSet blocks = new BitSet();
        add(blocks, 0, contentAt);
        Map<Long, String> names = new HashMap<>();
        for (int entry = 0; entry < entries; entry++) {
            long[] values = attributes(entry);
            if (wanted.contains(names.computeIfAbsent(values[MODULE], this::string))
                    || wanted.contains(names.computeIfAbsent(values[PACKAGE], this::string))) {
                add(
                        blocks,
                        contentAt + values[OFFSET],
                        values[COMPRESSED_SIZE] == 0 ? values[SIZE] : values[COMPRESSED_SIZE]);
            }
        }
        return blocks;
    }

    private static void add(BitSet blocks, long offset, long bytes) {
        blocks.set((int) (offset / BLOCK_BYTES), (int) Math.ceilDiv(offset + bytes, BLOCK_BYTES));
    }

    /** An attribute is a byte with its kind and its length less one, and then a big-endian number. */
    private long[] attributes(int entry) {
        long[] values = new long[SIZE + 1];
        int at = attributesAt + index.getInt(HEADER_BYTES + Integer.BYTES * (entries + entry));
        for (int head = index.get(at++); head >> 3 != END; head = index.get(at++)) {
            for (int left = head & 7; left >= 0; left--) {
                values[head >> 3] = (values[head >> 3] << 8) | Byte.toUnsignedInt(index.get(at++));
            }
        }
        return values;
    }

    private String string(long offset) {
        StringBuilder text = new StringBuilder();
        for (int at = stringsAt + (int) offset; index.get(at) != 0; at++) {
            text.append((char) index.get(at));
        }
        return text.toString();
    }
}
