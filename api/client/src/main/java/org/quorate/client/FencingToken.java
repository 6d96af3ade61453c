package org.quorate.client;

import java.nio.ByteBuffer;
import org.quorate.base.RingId;

/**
 * Proves to a resource that its holder received a grant later than the holder of any older token. Tokens granted in
 * quorate rings increase monotonically: any two quorate rings have a member in common, and a new ring's sequence number
 * is greater than any that its members knew (spec 20 §2.1).
 *
 * <p>This requires quorum to be a majority of the nodes' votes. With a quorum device, {@code two_node} or lowered
 * expected votes, two quorate rings may have no member in common, and the later one may grant older tokens.
 *
 * @param ringSequence the sequence number of the quorate ring in which the token was granted, unsigned
 * @param epoch the number of the grant in that ring, 1 or more; numbers may be skipped
 */
public record FencingToken(long ringSequence, long epoch) implements Comparable<FencingToken> {
    /** A token that is older than every granted token. */
    public static final FencingToken NONE = new FencingToken(0, 0);

    /** The length of the result of {@link #toBytes}, in bytes. */
    public static final int BYTES = 16;

    /**
     * Returns the token for the next grant. All members compute the same token if they start from the same last token
     * and grant in the order of the group's messages. The caller must know that the grant was ordered in the ring of
     * {@code now}; {@link #after(FencingToken, RingId, Quorum)} checks that.
     *
     * @param last the token of the previous grant
     * @throws IllegalStateException if there is no quorum, in which case another partition may be granting tokens
     * @throws IllegalArgumentException if the last token belongs to a later ring
     */
    public static FencingToken after(FencingToken last, Quorum now) {
        if (!now.quorate()) {
            throw new IllegalStateException("cannot grant a token in ring " + now.ring() + ", which has no quorum");
        }
        long sequence = now.ring().seq();
        int order = Long.compareUnsigned(last.ringSequence, sequence);
        if (order > 0) {
            throw new IllegalArgumentException(
                    "the last token " + last + " belongs to a later ring, so ring " + now.ring() + " is outdated");
        }
        return new FencingToken(sequence, order == 0 ? Math.addExact(last.epoch, 1) : 1);
    }

    /**
     * Returns the token for a grant that is caused by a group message. Quorum events and group events arrive on
     * separate connections, so either may be ahead. A request that was ordered in a partition without quorum must not
     * get a token from a ring that was formed afterwards.
     *
     * @param last the token of the previous grant
     * @param groupRing the ring of the group's last {@link GroupListener#onRing}
     * @throws IllegalStateException if {@code now} is the state of another ring, or has no quorum
     * @throws IllegalArgumentException if the last token belongs to a later ring
     */
    public static FencingToken after(FencingToken last, RingId groupRing, Quorum now) {
        if (!now.ring().equals(groupRing)) {
            throw new IllegalStateException(
                    "cannot grant a token in ring " + groupRing + " based on the quorum state of ring " + now.ring());
        }
        return after(last, now);
    }

    /**
     * Encodes the token in {@value #BYTES} bytes. The encoding is big-endian, so the bytes sort in the same order as
     * the tokens.
     */
    public byte[] toBytes() {
        return ByteBuffer.allocate(BYTES).putLong(ringSequence).putLong(epoch).array();
    }

    /**
     * Decodes the result of {@link #toBytes}.
     *
     * @throws IllegalArgumentException if the array is not {@value #BYTES} bytes long
     */
    public static FencingToken ofBytes(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a fencing token has " + BYTES + " bytes, not " + bytes.length);
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new FencingToken(buffer.getLong(), buffer.getLong());
    }

    @Override
    public int compareTo(FencingToken other) {
        int rings = Long.compareUnsigned(ringSequence, other.ringSequence);
        return rings != 0 ? rings : Long.compare(epoch, other.epoch);
    }

    /**
     * Returns a text such as {@code 2c.3}: the ring sequence number in hexadecimal, as the tools print it, and the
     * number of the grant.
     */
    @Override
    public String toString() {
        return Long.toHexString(ringSequence) + '.' + epoch;
    }
}
