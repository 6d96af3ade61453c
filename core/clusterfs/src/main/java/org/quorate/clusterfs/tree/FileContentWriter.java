package org.quorate.clusterfs.tree;

import java.util.Arrays;

/** Applies a write to a file's content (spec 60 §2.4.1). */
final class FileContentWriter {
    private FileContentWriter() {}

    static boolean exceedsLimit(Operation.Write write) {
        return Integer.toUnsignedLong(write.offset()) + write.data().length > Usage.LARGEST_FILE;
    }

    /** Returns the file's size after the write. */
    static int sizeAfter(Entry file, Operation.Write write) {
        int end = write.offset() + write.data().length;
        return write.truncate() || !file.hasData() ? end : Math.max(end, file.size());
    }

    /** Returns the entry after the write, which must not exceed the size limit. */
    static Entry write(Entry file, Operation.Write write) {
        byte[] data = write.data();
        int end = write.offset() + data.length;
        if (!file.hasData()) {
            // If the file has no data, its earlier size is ignored. Truncating it gives it a size but still no data.
            byte[] content = new byte[data.length == 0 ? 0 : end];
            System.arraycopy(data, 0, content, content.length - data.length, data.length);
            return file.withContent(end, content);
        }
        int size = sizeAfter(file, write);
        byte[] content = Arrays.copyOf(file.data(), size);
        System.arraycopy(data, 0, content, write.offset(), data.length);
        return file.withContent(size, content);
    }
}
