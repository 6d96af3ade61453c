package org.quorate.clusterfs.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.quorate.clusterfs.message.CpgProcessId;

/** The latest acknowledgement of each member in one term. The caller has checked each against its own log. */
public final class CommitAckTable {
    private static final CommitAck NOTHING = new CommitAck(0, 0, 0);

    private final List<CpgProcessId> members;
    private final CommitAck[] acks;
    private final BitSet heard = new BitSet();
    private final Predicate<List<CpgProcessId>> isInEveryQuorum;

    /**
     * Creates a table in which no member has acknowledged anything.
     *
     * @param members in ascending order
     * @param isInEveryQuorum tests whether every possible quorum includes the node of at least one of the given members
     */
    public CommitAckTable(List<CpgProcessId> members, Predicate<List<CpgProcessId>> isInEveryQuorum) {
        this.members = List.copyOf(members);
        this.acks = new CommitAck[members.size()];
        this.isInEveryQuorum = isInEveryQuorum;
        Arrays.fill(acks, NOTHING);
    }

    /**
     * Records an acknowledgement for those of its senders that are members. It does not replace a later one, which may have overtaken
     * the bundle with this one.
     */
    public void put(SharedAck shared) {
        for (CpgProcessId sender : shared.senders()) {
            int index = Collections.binarySearch(members, sender);
            if (index >= 0 && !shared.ack().precedes(acks[index])) {
                acks[index] = shared.ack();
                heard.set(index);
            }
        }
    }

    /** Returns whether every member has sent an acknowledgement, and so has adopted the term. */
    public boolean hasHeardFromAll() {
        return heard.cardinality() == acks.length;
    }

    /** Returns the position up to which every member has the log. */
    public long receivedByAll() {
        long least = Long.MAX_VALUE;
        for (CommitAck ack : acks) {
            least = Math.min(least, ack.received());
        }
        return least;
    }

    /** Returns the position up to which a majority has the log. */
    public long receivedByMajority() {
        return ofMajority(CommitAck::received, 0);
    }

    /**
     * Returns the position up to which the log is committed. A majority that has merely received a change is not enough: when a ring breaks,
     * a member may deliver another change at the same position, and the survivors could not tell which of the two the absent members had.
     *
     * @param known a position that is known to be committed
     */
    public long committed(long known) {
        return ofMajority(CommitAck::confirmed, Math.max(known, receivedByAll()));
    }

    /** Returns what {@link #committed} would return after recording more acknowledgements. The table is left unchanged. */
    public long committedWith(List<SharedAck> more, long known) {
        CommitAckTable copy = new CommitAckTable(members, isInEveryQuorum);
        System.arraycopy(acks, 0, copy.acks, 0, acks.length);
        more.forEach(copy::put);
        return copy.committed(known);
    }

    private long ofMajority(ToLongFunction<CommitAck> position, long atLeast) {
        long best = atLeast;
        long tooHigh = Long.MAX_VALUE;
        for (CommitAck candidate : acks) {
            long at = position.applyAsLong(candidate);
            if (at <= best || at >= tooHigh) {
                continue;
            }
            if (isInEveryQuorum.test(members(ack -> position.applyAsLong(ack) >= at))) {
                best = at;
            } else {
                tooHigh = at;
            }
        }
        return best;
    }

    /** Returns the members that have not acknowledged a position, in ascending order. */
    public List<CpgProcessId> lacking(long position) {
        return members(ack -> ack.received() < position);
    }

    private List<CpgProcessId> members(Predicate<CommitAck> condition) {
        List<CpgProcessId> found = new ArrayList<>();
        for (int i = 0; i < acks.length; i++) {
            if (condition.test(acks[i])) {
                found.add(members.get(i));
            }
        }
        return found;
    }
}
