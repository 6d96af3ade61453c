package org.quorate.clusterfs.commit;

import java.util.Set;
import org.quorate.clusterfs.message.Decoded;

/**
 * The body of a member's report that its disk has the current term, with these nodes as its voters.
 *
 * @param nodes the IDs of the nodes in the ring
 */
public record StoredRing(Set<Integer> nodes) {
    public byte[] encode() {
        return new CommitLogCodec.Writer().nodes(nodes).toBytes();
    }

    public static Decoded<StoredRing> decode(byte[] bytes) {
        return CommitLogCodec.decode("a stored ring", bytes, in -> new StoredRing(CommitLogCodec.nodes(in)));
    }
}
