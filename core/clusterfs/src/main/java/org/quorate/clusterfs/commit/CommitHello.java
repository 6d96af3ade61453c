package org.quorate.clusterfs.commit;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.Decoded;

/**
 * The message that a member sends before its state in each state exchange. It also announces that the sender
 * acknowledges changes.
 *
 * @param authority the grounds on which the group may write, in the sender's view
 * @param promised the number that the next term must exceed; at least that of the last term that the sender promised
 * @param logged for each member, the sequence number of its last message that the sender has put into its log
 * @param witness the ID of the record that the sender promises to use before it goes on alone; 0 if there is none
 */
public record CommitHello(
        WriteAuthority authority,
        long promised,
        CommitLogState log,
        Map<CpgProcessId, Long> logged,
        LastTerm lastTerm,
        long witness) {

    /** Copies the map. */
    public CommitHello {
        logged = Map.copyOf(logged);
    }

    public byte[] encode() {
        CommitLogCodec.Writer writer = new CommitLogCodec.Writer()
                .constant(authority)
                .u64(promised)
                .state(log)
                .u32(logged.size());
        new TreeMap<>(logged)
                .forEach((member, count) ->
                        writer.u32(member.nodeId()).u32(member.pid()).u64(count));
        // Without the last byte, release 1.1.1 would count a refused change as a write, and choose another leader.
        return writer.lineage(log.lineage())
                .lastTerm(lastTerm)
                .u64(witness)
                .u8(1)
                .toBytes();
    }

    public static Decoded<CommitHello> decode(byte[] bytes) {
        return CommitLogCodec.decode("a hello", bytes, in -> {
            WriteAuthority authority = CommitLogCodec.constant(in, WriteAuthority.values());
            long promised = in.getLong();
            CommitLogState log = CommitLogCodec.state(in);
            Map<CpgProcessId, Long> logged = logged(in);
            return new CommitHello(
                    authority,
                    promised,
                    log.withLineage(CommitLogCodec.lineage(in)),
                    logged,
                    CommitLogCodec.lastTerm(in),
                    in.getLong());
        });
    }

    /** Returns whether the sender has been in a quorate group ever since it had that group's tree. */
    public boolean isCurrent() {
        return lastTerm.standing() == LastTerm.Standing.CURRENT;
    }

    private static Map<CpgProcessId, Long> logged(ByteBuffer in) {
        return CommitLogCodec.list(
                        in, each -> Map.entry(new CpgProcessId(each.getInt(), each.getInt()), each.getLong()))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
    }
}
