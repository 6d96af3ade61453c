package org.quorate.clusterfs.message;

import org.quorate.base.wire.Endian;

/**
 * Identifies a state exchange. Its 16 bytes are compared as a whole (spec 60 §4.1).
 *
 * @param number the count of configuration changes in the process that created the epoch
 * @param time seconds, unsigned
 */
public record SyncEpoch(int number, int time, CpgProcessId maker) {
    static final int LENGTH = 16;

    /** The epoch before the first configuration change. */
    public static final SyncEpoch NONE = new SyncEpoch(0, 0, new CpgProcessId(0, 0));

    static SyncEpoch at(byte[] buffer, int offset) {
        return new SyncEpoch(
                Endian.LITTLE.getInt(buffer, offset),
                Endian.LITTLE.getInt(buffer, offset + 4),
                new CpgProcessId(Endian.LITTLE.getInt(buffer, offset + 8), Endian.LITTLE.getInt(buffer, offset + 12)));
    }

    /** See {@link CpgProcessId#equals}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof SyncEpoch that
                && number == that.number
                && time == that.time
                && maker.equals(that.maker);
    }

    /** All members derive the ID of a fork from this value, so it must not change. */
    @Override
    public int hashCode() {
        return 31 * (31 * number + time) + maker.hashCode();
    }

    void putAt(byte[] buffer, int offset) {
        Endian.LITTLE.putInt(buffer, offset, number);
        Endian.LITTLE.putInt(buffer, offset + 4, time);
        Endian.LITTLE.putInt(buffer, offset + 8, maker.nodeId());
        Endian.LITTLE.putInt(buffer, offset + 12, maker.pid());
    }
}
