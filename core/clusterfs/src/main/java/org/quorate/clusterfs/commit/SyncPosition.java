package org.quorate.clusterfs.commit;

import org.quorate.clusterfs.message.Decoded;

/**
 * The body of a request to sync, and of the report that a member has done so.
 *
 * @param position the last change of the current term that is to be on disk; 0 for the tree with which the term began
 */
public record SyncPosition(long position) {
    public byte[] encode() {
        return new CommitLogCodec.Writer().u64(position).toBytes();
    }

    public static Decoded<SyncPosition> decode(byte[] bytes) {
        return CommitLogCodec.decode("a position to sync", bytes, in -> new SyncPosition(in.getLong()));
    }
}
