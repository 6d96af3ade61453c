package org.quorate.clusterfs.commit;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.quorate.clusterfs.message.CpgProcessId;

/** The latest acknowledgement of each member in one term. The caller has checked each against its own log. */
public final class CommitAckTable {
    private static final CommitAck NOTHING = new CommitAck(0, 0, 0);

    private final Map<CpgProcessId, CommitAck> acks = new TreeMap<>();
    private final Set<CpgProcessId> heard = new HashSet<>();
    private final Predicate<List<CpgProcessId>> isInEveryQuorum;

    /**
     * Creates a table in which no member has acknowledged anything.
     *
     * @param isInEveryQuorum tests whether every possible quorum includes the node of at least one of the given members
     */
    public CommitAckTable(Collection<CpgProcessId> members, Predicate<List<CpgProcessId>> isInEveryQuorum) {
        members.forEach(member -> acks.put(member, NOTHING));
        this.isInEveryQuorum = isInEveryQuorum;
    }

    /** Records an acknowledgement. An acknowledgement from a process that is not a member is ignored. */
    public void put(CpgProcessId member, CommitAck ack) {
        acks.replace(member, ack);
        heard.add(member);
    }

    /** Returns whether every member has sent an acknowledgement, and so has adopted the term. */
    public boolean hasHeardFromAll() {
        return heard.containsAll(acks.keySet());
    }

    /** Returns the position up to which every member has the log. */
    public long receivedByAll() {
        long least = Long.MAX_VALUE;
        for (CommitAck ack : acks.values()) {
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

    /**
     * Returns what {@link #committed} would return after recording a member's acknowledgement. The table is left
     * unchanged.
     */
    public long committedWith(CpgProcessId member, CommitAck ack, long known) {
        CommitAck noted = acks.replace(member, ack);
        long position = committed(known);
        acks.replace(member, Objects.requireNonNullElse(noted, NOTHING));
        return position;
    }

    private long ofMajority(ToLongFunction<CommitAck> position, long atLeast) {
        long best = atLeast;
        for (CommitAck candidate : acks.values()) {
            long at = position.applyAsLong(candidate);
            if (at > best && isInEveryQuorum.test(members(ack -> position.applyAsLong(ack) >= at))) {
                best = at;
            }
        }
        return best;
    }

    /** Returns the members that have not acknowledged a position, in ascending order. */
    public List<CpgProcessId> lacking(long position) {
        return members(ack -> ack.received() < position);
    }

    private List<CpgProcessId> members(Predicate<CommitAck> condition) {
        return acks.entrySet().stream()
                .filter(entry -> condition.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
