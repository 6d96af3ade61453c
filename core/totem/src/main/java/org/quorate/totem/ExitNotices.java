package org.quorate.totem;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.MembJoin;

/**
 * Writes this node's exit notice and checks those of others (docs/internals/failure-detection.md#daemon-crash). An exit notice is a leave message that a node's
 * machine sends after the process has exited. It names the incarnation and its last ring, so that a late or replayed notice cannot evict a
 * later process of the same node.
 */
final class ExitNotices {
    private final RingState ring;

    /** The incarnation of each node, from its last join or from the last commit token. */
    private final Map<Integer, Long> incarnations = new HashMap<>();

    private boolean areUnderstoodByAll;

    ExitNotices(RingState ring) {
        this.ring = ring;
    }

    /**
     * Encodes the notice for this process. Its proc list is empty: corosync merges that list even from a late notice,
     * and would then wait a consensus timeout for nodes that are no longer there.
     */
    byte[] encodeOwn() {
        MembJoin notice = new MembJoin();
        notice.header.nodeId = 0;
        notice.systemFrom = ring.self;
        notice.ringSeq = ring.ringId.seq();
        notice.failedList = new int[] {ring.self};
        notice.incarnation = ring.incarnation;
        byte[] buffer = new byte[MembJoin.MAX_BYTES];
        return Arrays.copyOf(buffer, notice.encode(buffer, 0));
    }

    /** Learns the sender's incarnation from a join that is not an exit notice. */
    void onJoin(MembJoin join) {
        // A member's stale join may come from an earlier process, and must not replace the incarnation of the process
        // in the ring.
        if ((ring.state == TotemState.OPERATIONAL || ring.isTentative)
                && isOlderThanRing(join)
                && ring.members.contains(join.systemFrom)) {
            return;
        }
        if (incarnations.size() > MembJoin.MAX_PROCESSORS) {
            incarnations.keySet().removeIf(nodeId -> !ring.proc.contains(nodeId));
        }
        incarnations.put(join.systemFrom, join.incarnation);
    }

    /**
     * Puts the incarnations into a new commit token, if every member has named one. Only the representative is sure to have seen a join of
     * each member.
     */
    void addTo(CommitToken token) {
        long[] known = Arrays.stream(token.addr)
                .mapToLong(id -> id == ring.self ? ring.incarnation : incarnations.getOrDefault(id, 0L))
                .toArray();
        if (known.length > 1 && Arrays.stream(known).noneMatch(incarnation -> incarnation == 0)) {
            token.incarnations = known;
        }
    }

    /** Learns the incarnations from the commit token of the ring to which this node commits. */
    void onCommit(CommitToken token) {
        areUnderstoodByAll = token.incarnations.length > 0;
        for (int i = 0; i < token.incarnations.length; i++) {
            incarnations.put(token.addr[i], token.incarnations[i]);
        }
    }

    /**
     * Returns whether the notice is about the process that is currently a member. Either of the two tests would usually
     * be enough. The ring sequence covers a node whose newer joins were all lost, and the incarnation covers ring
     * sequences that restarted because every state directory was wiped.
     */
    boolean isAboutMember(MembJoin notice) {
        return notice.systemFrom != ring.self
                && ring.members.contains(notice.systemFrom)
                && !isOlderThanRing(notice)
                && notice.incarnation == incarnations.getOrDefault(notice.systemFrom, 0L);
    }

    /** Returns whether a tentative join comes from a process in the installed ring, and refers to that ring. */
    boolean isFromMember(MembJoin join) {
        return join.ringSeq == ring.oldRingId.seq()
                && ring.members.contains(join.systemFrom)
                && ring.members.equalsSet(join.procList)
                && ring.members.isSuperset(join.failedList)
                && !NodeIds.contains(join.failedList, ring.self)
                && (join.systemFrom == ring.self || join.incarnation == incarnations.getOrDefault(join.systemFrom, 0L));
    }

    /**
     * Returns whether all members of the newest ring have announced an incarnation. A member without one would treat a
     * notice as a leave message and start its consensus timeout at once. It could then evict a partitioned node while
     * that node still has quorum.
     */
    boolean areUnderstoodByAll() {
        return areUnderstoodByAll;
    }

    private boolean isOlderThanRing(MembJoin join) {
        return join.ringSeq < ring.oldRingId.seq();
    }
}
