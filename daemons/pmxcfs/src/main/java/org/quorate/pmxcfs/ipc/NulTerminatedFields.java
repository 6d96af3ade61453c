package org.quorate.pmxcfs.ipc;

import java.util.Arrays;

/** Reads the NUL-terminated texts in requests. */
final class NulTerminatedFields {
    private NulTerminatedFields() {}

    /** Returns the bytes from {@code offset} to the first NUL, or to {@code end}. */
    static byte[] untilNul(byte[] data, int offset, int end) {
        int at = offset;
        while (at < end && data[at] != 0) {
            at++;
        }
        return Arrays.copyOfRange(data, offset, at);
    }
}
