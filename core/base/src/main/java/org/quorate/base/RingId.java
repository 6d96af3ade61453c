package org.quorate.base;

import org.jspecify.annotations.Nullable;

/**
 * Identifies one configuration of a Totem ring (spec 20 §2.1). It takes 12 bytes on the wire: the representative (u32)
 * and the sequence number (u64).
 *
 * @param rep the unsigned node id of the representative; 0 only in {@link #NONE}
 * @param seq the ring sequence number, unsigned 64 bit; a new ring has a greater one than all rings that its members
 *     knew
 */
public record RingId(int rep, long seq) {
    /** The size on the wire, in bytes. */
    public static final int BYTES = 12;

    /** The value that means that no ring has been formed yet. */
    public static final RingId NONE = new RingId(0, 0);

    /** Ids are compared for each packet, and a record's generated method is slow without the optimizing compiler. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RingId that && rep == that.rep && seq == that.seq;
    }

    @Override
    public int hashCode() {
        return 31 * rep + Long.hashCode(seq);
    }

    /** Formats the id as corosync's tools do: {@code <rep hex>.<seq hex>}, for example {@code 1.2b}. */
    @Override
    public String toString() {
        return Integer.toHexString(rep) + '.' + Long.toHexString(seq);
    }
}
