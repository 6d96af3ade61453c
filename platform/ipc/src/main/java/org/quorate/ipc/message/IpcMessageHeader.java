package org.quorate.ipc.message;

import org.quorate.base.wire.Endian;

/**
 * Reads and writes the header of an IPC message (spec 40 §10).
 *
 * <pre>
 *  0  i32  id; each service numbers its requests, and separately its responses and events
 *  8  i32  size of the whole message
 * 16  i32  error, a cs_error_t; in responses and events only
 * </pre>
 */
public final class IpcMessageHeader {
    public static final int REQUEST_BYTES = 16;
    public static final int RESPONSE_BYTES = 24;

    private static final int ID = 0;
    private static final int SIZE = 8;
    private static final int ERROR = 16;
    private static final int OK = 1;

    private IpcMessageHeader() {}

    public static byte[] request(int id, int size) {
        byte[] message = new byte[size];
        put(message, id, size);
        return message;
    }

    public static byte[] response(int id, int size, int error) {
        byte[] message = request(id, size);
        Endian.LITTLE.putInt(message, ERROR, error);
        return message;
    }

    static byte[] event(int id, int size) {
        return response(id, size, OK);
    }

    static void put(byte[] message, int id, int size) {
        Endian.LITTLE.putInt(message, ID, id);
        Endian.LITTLE.putInt(message, SIZE, size);
    }

    static void putSize(byte[] message, int size) {
        Endian.LITTLE.putInt(message, SIZE, size);
    }

    public static int id(byte[] message, int offset) {
        return Endian.LITTLE.getInt(message, offset + ID);
    }

    public static int size(byte[] message, int offset) {
        return Endian.LITTLE.getInt(message, offset + SIZE);
    }

    /** Returns the error field of a response. In some of corosync's events, this field is uninitialized memory. */
    public static int error(byte[] message, int offset) {
        return Endian.LITTLE.getInt(message, offset + ERROR);
    }
}
