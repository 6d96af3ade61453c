package org.quorate.clusterfs.commit;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.base.wire.ByteWriter;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.message.TreeOperationCodec;

/**
 * Encodes and decodes the parts of the commit log, on the wire and on disk (spec 60 §4.9). All numbers are
 * little-endian.
 */
final class CommitLogCodec {

    private CommitLogCodec() {}

    /** Collects the bytes of one message or record. */
    static final class Writer {
        private final ByteWriter out = new ByteWriter(Endian.LITTLE);

        Writer u8(int value) {
            out.u8(value);
            return this;
        }

        @SuppressWarnings("EnumOrdinal") // These enums document that their ordinals are part of the wire format.
        Writer constant(Enum<?> value) {
            return u8(value.ordinal());
        }

        Writer u32(int value) {
            out.u32(value);
            return this;
        }

        Writer u64(long value) {
            out.u64(value);
            return this;
        }

        Writer tree(TreeVersion tree) {
            return u64(tree.version()).u32(tree.writer()).u32(tree.mtime());
        }

        Writer proposal(ProposedChange proposedChange) {
            u32(proposedChange.sender().nodeId()).u32(proposedChange.sender().pid());
            out.sized(proposedChange.message().encode());
            return this;
        }

        private Writer term(CommitLogState.Term term) {
            return u64(term.number()).u8(term.isOfMajority() ? 1 : 0);
        }

        /** Writes a log without its lineage, which must follow the fields that earlier releases read. */
        Writer state(CommitLogState state) {
            term(state.term());
            u64(state.applied()).u64(state.hash()).u64(state.confirmed()).tree(state.tree());
            u32(state.pending().size());
            state.pending().forEach(this::proposal);
            TreeFork fork = state.fork();
            u8(fork == null ? 0 : 1);
            if (fork != null) {
                u64(fork.id())
                        .constant(fork.kind())
                        .u64(fork.base())
                        .u64(fork.term())
                        .u32(fork.inherited().size());
                fork.inherited().forEach(this::u64);
                u32(fork.confirmed());
            }
            return this;
        }

        Writer lineage(TreeLineage lineage) {
            u64(lineage.term()).u32(lineage.recoveries().size());
            for (TreeLineage.Recovery recovery : lineage.recoveries()) {
                u64(recovery.id()).term(recovery.term()).u64(recovery.base()).u32(recovery.carried());
            }
            return this;
        }

        Writer lastTerm(LastTerm last) {
            LastTerm.Voters voters = last.voters();
            u64(last.number())
                    .nodes(last.members())
                    .u64(last.version())
                    .u32(voters.votes().size());
            new TreeMap<>(voters.votes()).forEach((node, votes) -> u32(node).u32(votes));
            return u32(voters.needed())
                    .nodes(last.uninformed())
                    .u64(last.daemon())
                    .constant(last.standing())
                    .u64(last.witness().id())
                    .u64(last.witness().sharedTerm())
                    .u8(last.witness().isPeerHeldBack() ? 1 : 0);
        }

        Writer nodes(Set<Integer> nodes) {
            u32(nodes.size());
            nodes.stream().sorted().forEach(this::u32);
            return this;
        }

        byte[] toBytes() {
            return out.toBytes();
        }
    }

    /** Reads bytes that may be malformed. Bytes after the last field are ignored, so that a later release can add fields. */
    static <T> Decoded<T> decode(String what, byte[] bytes, Function<ByteBuffer, T> reader) {
        try {
            return Decoded.of(reader.apply(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN)));
        } catch (BufferUnderflowException tooShort) {
            return Decoded.malformed("%s of %d bytes is too short".formatted(what, bytes.length));
        } catch (IllegalArgumentException malformed) {
            return Decoded.malformed("%s is malformed: %s".formatted(what, malformed.getMessage()));
        }
    }

    static TreeVersion tree(ByteBuffer in) {
        return new TreeVersion(in.getLong(), in.getInt(), in.getInt());
    }

    static ProposedChange proposal(ByteBuffer in) {
        CpgProcessId sender = new CpgProcessId(in.getInt(), in.getInt());
        byte[] bytes = new byte[count(in)];
        in.get(bytes);
        if (!(PmxcfsMessage.decode(bytes).orThrow() instanceof PmxcfsMessage.Normal message)
                || !TreeOperationCodec.isSubtype(message.subtype())) {
            throw new IllegalArgumentException("a pending message is not a file system operation");
        }
        // A change that cannot be applied must not get into a log, because it would be carried from term to term.
        var _ = TreeOperationCodec.decode(message.subtype(), message.body()).orThrow();
        return new ProposedChange(sender, message);
    }

    static CommitLogState state(ByteBuffer in) {
        CommitLogState.Term term = term(in);
        long applied = in.getLong();
        long hash = in.getLong();
        long confirmed = in.getLong();
        TreeVersion tree = tree(in);
        List<ProposedChange> pending = list(in, CommitLogCodec::proposal);
        if (applied < 0 || confirmed < applied || confirmed - applied > pending.size()) {
            throw new IllegalArgumentException("the confirmed position is outside of the log");
        }
        TreeFork fork = in.get() == 0
                ? null
                : new TreeFork(
                        in.getLong(),
                        constant(in, TreeFork.Kind.values()),
                        in.getLong(),
                        in.getLong(),
                        list(in, ByteBuffer::getLong),
                        in.getInt());
        if (fork != null
                && (fork.confirmed() < 0 || fork.confirmed() > fork.inherited().size())) {
            throw new IllegalArgumentException("the fork has confirmed more changes than it includes");
        }
        return new CommitLogState(term, applied, hash, confirmed, pending, tree, fork, TreeLineage.UNKNOWN);
    }

    private static CommitLogState.Term term(ByteBuffer in) {
        return new CommitLogState.Term(in.getLong(), in.get() != 0);
    }

    /** Reads a lineage, which an earlier release has not written. */
    static TreeLineage lineage(ByteBuffer in) {
        return in.hasRemaining()
                ? new TreeLineage(
                        in.getLong(),
                        list(
                                in,
                                each -> new TreeLineage.Recovery(
                                        each.getLong(), term(each), each.getLong(), each.getInt())))
                : TreeLineage.UNKNOWN;
    }

    /** Reads a last term, which an earlier release has not written. */
    static LastTerm lastTerm(ByteBuffer in) {
        return in.hasRemaining()
                ? new LastTerm(
                        in.getLong(),
                        nodes(in),
                        in.getLong(),
                        voters(in),
                        nodes(in),
                        in.getLong(),
                        constant(in, LastTerm.Standing.values()),
                        in.hasRemaining()
                                ? new LastTerm.Witness(in.getLong(), in.getLong(), in.get() != 0)
                                : LastTerm.Witness.NONE)
                : LastTerm.NONE;
    }

    static Set<Integer> nodes(ByteBuffer in) {
        return Set.copyOf(list(in, ByteBuffer::getInt));
    }

    private static LastTerm.Voters voters(ByteBuffer in) {
        Map<Integer, Integer> votes = new TreeMap<>();
        for (int left = count(in); left > 0; left--) {
            votes.put(in.getInt(), in.getInt());
        }
        return new LastTerm.Voters(votes, in.getInt());
    }

    static <T extends Enum<T>> T constant(ByteBuffer in, T[] constants) {
        int ordinal = Byte.toUnsignedInt(in.get());
        if (ordinal >= constants.length) {
            throw new IllegalArgumentException("unknown %s value %d"
                    .formatted(constants[0].getDeclaringClass().getSimpleName(), ordinal));
        }
        return constants[ordinal];
    }

    static <T> List<T> list(ByteBuffer in, Function<ByteBuffer, T> reader) {
        List<T> list = new ArrayList<>();
        for (int left = count(in); left > 0; left--) {
            list.add(reader.apply(in));
        }
        return list;
    }

    /** Reads an item count. Each item takes at least one byte, which bounds what is allocated. */
    private static int count(ByteBuffer in) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return count;
    }
}
