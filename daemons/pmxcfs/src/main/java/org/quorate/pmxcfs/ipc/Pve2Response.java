package org.quorate.pmxcfs.ipc;

import org.quorate.base.wire.Endian;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.tree.Errno;

/**
 * A response to a client (spec 60 §7).
 *
 * @param error 0, or a negated errno, in which case there is no data
 * @param data must not be modified afterwards
 */
record Pve2Response(int error, byte[] data) {
    private static final int HEADER_BYTES = 24;
    private static final int SIZE_OFFSET = 8;
    private static final int ERROR_OFFSET = 16;
    private static final byte[] NOTHING = {};

    static final Pve2Response DONE = new Pve2Response(0, NOTHING);

    static Pve2Response of(byte[] data) {
        return new Pve2Response(0, data);
    }

    static Pve2Response of(String text) {
        return of(SurrogateEscape.encode(text));
    }

    static Pve2Response refused(Errno reason) {
        return refused(reason.number());
    }

    static Pve2Response refused(int errno) {
        return new Pve2Response(-errno, NOTHING);
    }

    /** Returns the length in bytes, including the header. */
    int length() {
        return HEADER_BYTES + data.length;
    }

    /** Encodes the response for sending. */
    byte[] encode(int requestId) {
        byte[] message = new byte[length()];
        Endian.LITTLE.putInt(message, 0, requestId);
        Endian.LITTLE.putInt(message, SIZE_OFFSET, message.length);
        Endian.LITTLE.putInt(message, ERROR_OFFSET, error);
        System.arraycopy(data, 0, message, HEADER_BYTES, data.length);
        return message;
    }
}
