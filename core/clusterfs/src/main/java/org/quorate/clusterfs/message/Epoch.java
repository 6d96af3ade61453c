package org.quorate.clusterfs.message;

import org.quorate.base.wire.Endian;

/**
 * Identifies a state exchange. Its 16 bytes are compared as a whole (spec 60 §4.1).
 *
 * @param number the count of configuration changes in the process that created the epoch
 * @param time seconds, unsigned
 */
public record Epoch(int number, int time, ProcessId maker) {
    static final int LENGTH = 16;

    /** The epoch before the first configuration change. */
    public static final Epoch NONE = new Epoch(0, 0, new ProcessId(0, 0));

    static Epoch at(byte[] buffer, int offset) {
        return new Epoch(
                Endian.LITTLE.getInt(buffer, offset),
                Endian.LITTLE.getInt(buffer, offset + 4),
                new ProcessId(Endian.LITTLE.getInt(buffer, offset + 8), Endian.LITTLE.getInt(buffer, offset + 12)));
    }

    void putAt(byte[] buffer, int offset) {
        Endian.LITTLE.putInt(buffer, offset, number);
        Endian.LITTLE.putInt(buffer, offset + 4, time);
        Endian.LITTLE.putInt(buffer, offset + 8, maker.nodeId());
        Endian.LITTLE.putInt(buffer, offset + 12, maker.pid());
    }
}
