package org.quorate.clusterfs.message;

import java.util.Arrays;

/** Reads NUL-terminated C strings. */
final class NulTerminatedText {
    private NulTerminatedText() {}

    /**
     * Returns whether the {@code length} bytes at {@code offset} end with a NUL. The range must lie within the buffer.
     */
    static boolean isTerminated(byte[] buffer, int offset, int length) {
        return length > 0 && buffer[offset + length - 1] == 0;
    }

    /** Returns the bytes from {@code offset} to the first NUL, which must exist. */
    static byte[] at(byte[] buffer, int offset) {
        int end = offset;
        while (buffer[end] != 0) {
            end++;
        }
        return Arrays.copyOfRange(buffer, offset, end);
    }
}
