package org.quorate.clusterfs.commit;

import java.nio.ByteBuffer;
import org.quorate.clusterfs.message.Decoded;

/**
 * A member's acknowledgement of what it has stored in the current term. One acknowledgement covers all changes up to
 * its position.
 *
 * @param received the position of the last change in the sender's log
 * @param hash the hash of that log
 * @param confirmed the position up to which the sender knows that a majority has the same changes; at most
 *     {@code received}
 */
public record CommitAck(long received, long hash, long confirmed) {

    public byte[] encode() {
        return new CommitLogCodec.Writer()
                .u64(received)
                .u64(hash)
                .u64(confirmed)
                .toBytes();
    }

    public static Decoded<CommitAck> decode(byte[] bytes) {
        return CommitLogCodec.decode("an acknowledgement", bytes, CommitAck::read);
    }

    static CommitAck read(ByteBuffer in) {
        CommitAck ack = new CommitAck(in.getLong(), in.getLong(), in.getLong());
        if (ack.confirmed < 0 || ack.confirmed > ack.received) {
            throw new IllegalArgumentException("it confirms more than it has received");
        }
        return ack;
    }

    /** Returns whether a member sent this acknowledgement before another one of the same term. */
    boolean precedes(CommitAck other) {
        return received < other.received || confirmed < other.confirmed;
    }
}
