package org.quorate.clusterfs.commit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.message.Decoded;

/**
 * Encodes the records in a commit log file, and rebuilds the log from them at startup.
 *
 * <pre>
 * off size
 *   0    4 length n of the rest after this header
 *   4    4 CRC32C of the rest
 *   8    1 type
 *   9  n-1 body
 * </pre>
 */
final class CommitLogRecords {
    private static final int HEADER = 8;

    /** The promised term and the whole log. The file begins with such a record. */
    private static final int STATE = 1;

    /** The log that is valid if the leader's tree, which is about to be stored, was in fact stored. */
    private static final int TAKEOVER = 2;

    private static final int PROMISED = 3;
    private static final int RECEIVED = 4;
    private static final int CONFIRMED = 5;

    /** The first pending change was applied; the body is the resulting version of the tree. */
    private static final int APPLIED = 6;

    private long promised;
    private LastTerm lastTerm = LastTerm.NONE;
    private @Nullable CommitLogState base;
    private @Nullable CommitLogState takeover;
    private final List<ProposedChange> changes = new ArrayList<>();
    private int applied;
    private long confirmed;
    private TreeVersion tree = TreeVersion.NONE;

    static byte[] state(long promised, CommitLogState state, LastTerm last) {
        return framed(
                body(STATE).u64(promised).state(state).lineage(state.lineage()).lastTerm(last));
    }

    static byte[] takeover(CommitLogState state) {
        return framed(body(TAKEOVER).state(state).lineage(state.lineage()));
    }

    static byte[] promised(long term, LastTerm last) {
        return framed(body(PROMISED).u64(term).lastTerm(last));
    }

    static byte[] received(ProposedChange proposedChange) {
        return framed(body(RECEIVED).proposal(proposedChange));
    }

    static byte[] confirmed(long position) {
        return framed(body(CONFIRMED).u64(position));
    }

    static byte[] applied(TreeVersion tree) {
        return framed(body(APPLIED).tree(tree));
    }

    private static CommitLogCodec.Writer body(int type) {
        return new CommitLogCodec.Writer().u64(0).u8(type);
    }

    private static byte[] framed(CommitLogCodec.Writer writer) {
        byte[] record = writer.toBytes();
        Endian.LITTLE.putInt(record, 0, record.length - HEADER);
        Endian.LITTLE.putInt(record, 4, checksum(record, HEADER, record.length - HEADER));
        return record;
    }

    private static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /** Reads a file up to its first damaged record. A record that was torn by a kill was never acknowledged. */
    CommitLogRecords(byte[] file) {
        int offset = 0;
        while (file.length - offset > HEADER) {
            int length = Endian.LITTLE.getInt(file, offset);
            int start = offset + HEADER;
            if (length <= 0
                    || length > file.length - start
                    || Endian.LITTLE.getInt(file, offset + 4) != checksum(file, start, length)
                    || CommitLogCodec.decode("a record", Arrays.copyOfRange(file, start, start + length), this::read)
                            instanceof Decoded.Malformed<?>) {
                return;
            }
            offset = start + length;
        }
    }

    private CommitLogRecords read(ByteBuffer in) {
        int type = in.get();
        takeover = null;
        switch (type) {
            case STATE -> {
                promised = in.getLong();
                begin(CommitLogCodec.state(in).withLineage(CommitLogCodec.lineage(in)));
                lastTerm = CommitLogCodec.lastTerm(in);
            }
            case TAKEOVER -> takeover = CommitLogCodec.state(in).withLineage(CommitLogCodec.lineage(in));
            case PROMISED -> {
                promised = in.getLong();
                lastTerm = CommitLogCodec.lastTerm(in);
            }
            case RECEIVED -> changes.add(CommitLogCodec.proposal(in));
            case CONFIRMED -> confirmed = in.getLong();
            case APPLIED -> {
                if (applied == changes.size()) {
                    throw new IllegalArgumentException("nothing is pending");
                }
                tree = CommitLogCodec.tree(in);
                applied++;
            }
            default -> throw new IllegalArgumentException("unknown type " + type);
        }
        return this;
    }

    private void begin(CommitLogState state) {
        base = state;
        changes.clear();
        changes.addAll(state.pending());
        applied = 0;
        confirmed = state.confirmed();
        tree = state.tree();
    }

    LastTerm lastTerm() {
        return lastTerm;
    }

    long promised() {
        return promised;
    }

    /**
     * Returns the log that belongs to the stored tree. The tree is written before the record that reports the write,
     * and the process may have been killed between the two. Any other difference means that another program or a power
     * failure has changed the tree; in that case no change is pending.
     */
    CommitLogState stateFor(TreeVersion stored) {
        CommitLogState first = base;
        if (first == null) {
            return CommitLogState.unknown(stored, null);
        }
        if (takeover != null && takeover.tree().equals(stored)) {
            return takeover;
        }
        CommitLogState all = new CommitLogState(
                first.term(), first.applied(), first.hash(), confirmed, changes, tree, first.fork(), first.lineage());
        if (tree.equals(stored)) {
            return all.skip(applied, stored);
        }
        boolean isOneAhead = stored.version() == tree.version() + 1
                && applied < changes.size()
                && stored.writer() == changes.get(applied).sender().nodeId();
        return isOneAhead
                ? all.skip(applied + 1, stored)
                : CommitLogState.unknown(stored, forkOf(first.fork(), stored)).withLineage(first.lineage());
    }

    /**
     * Returns the fork if it still applies to the stored tree. A fork survives changes in local mode, whose writer is
     * 0, and a power failure. It ends if another release has used the tree in a cluster, because nothing is known about
     * the quorum there.
     */
    private @Nullable TreeFork forkOf(@Nullable TreeFork fork, TreeVersion stored) {
        boolean isStillForked = fork != null
                && Long.compareUnsigned(stored.version(), fork.base()) >= 0
                && (stored.writer() == 0 || Long.compareUnsigned(stored.version(), tree.version() + 1) <= 0);
        return isStillForked ? fork : null;
    }
}
