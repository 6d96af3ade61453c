package org.quorate.clusterfs.commit;

import java.util.ArrayList;
import java.util.List;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.SyncEpoch;

/**
 * An acknowledgement with the members that have sent it.
 *
 * @param senders at least one
 */
public record SharedAck(CommitAck ack, List<CpgProcessId> senders) {
    /** Decodes a bundle (spec 60 §4.10), and leaves out the acknowledgements of other exchanges. */
    public static Decoded<List<SharedAck>> decodeBundle(byte[] bytes, SyncEpoch current) {
        return CommitLogCodec.decode("a bundle of acknowledgements", bytes, in -> {
            List<SharedAck> bundle = new ArrayList<>();
            while (in.hasRemaining()) {
                SyncEpoch epoch = new SyncEpoch(in.getInt(), in.getInt(), new CpgProcessId(in.getInt(), in.getInt()));
                CommitAck ack = CommitAck.read(in);
                List<CpgProcessId> senders = new ArrayList<>();
                for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
                    senders.add(new CpgProcessId(in.getInt(), in.getInt()));
                }
                if (epoch.equals(current) && !senders.isEmpty()) {
                    bundle.add(new SharedAck(ack, senders));
                }
            }
            return bundle;
        });
    }
}
