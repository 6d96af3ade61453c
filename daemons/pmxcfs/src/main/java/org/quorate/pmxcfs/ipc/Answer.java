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
record Answer(int error, byte[] data) {
    private static final int HEADER_BYTES = 24;
    private static final int SIZE_OFFSET = 8;
    private static final int ERROR_OFFSET = 16;
    private static final byte[] NOTHING = {};

    static final Answer DONE = new Answer(0, NOTHING);

    static Answer of(byte[] data) {
        return new Answer(0, data);
    }

    static Answer of(String text) {
        return of(SurrogateEscape.encode(text));
    }

    static Answer refused(Errno reason) {
        return refused(reason.number());
    }

    static Answer refused(int errno) {
        return new Answer(-errno, NOTHING);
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
