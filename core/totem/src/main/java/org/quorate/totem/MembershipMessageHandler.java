package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.JOIN_MS;

import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.time.Timers;
import org.quorate.totem.wire.CommitToken;
import org.quorate.totem.wire.MembJoin;
import org.quorate.totem.wire.MergeDetect;

/** Handles the messages that can change the membership, according to the node's current state (spec 20 §4.6). */
final class MembershipMessageHandler {
    private static final long NANOS_PER_MS = 1_000_000;

    private final RingState ring;
    private final Timers timers;
    private final TotemTransport below;
    private final RingTimers ringTimers;
    private final MembershipProtocol membership;
    private final RingRecovery recovery;
    private final MergeBackoff mergeBackoff;
    private final ExitNotices exitNotices;
    private final PeerCapabilities peerCapabilities;
    private final PauseDetector pauses;
    private final SrpStats stats;
    private final TotemLog log;

    MembershipMessageHandler(
            RingState ring,
            Timers timers,
            TotemTransport below,
            RingTimers ringTimers,
            MembershipProtocol membership,
            RingRecovery recovery,
            MergeBackoff mergeBackoff,
            ExitNotices exitNotices,
            PeerCapabilities peerCapabilities,
            PauseDetector pauses,
            SrpStats stats,
            TotemLog log) {
        this.ring = ring;
        this.timers = timers;
        this.below = below;
        this.ringTimers = ringTimers;
        this.membership = membership;
        this.recovery = recovery;
        this.mergeBackoff = mergeBackoff;
        this.exitNotices = exitNotices;
        this.peerCapabilities = peerCapabilities;
        this.pauses = pauses;
        this.stats = stats;
        this.log = log;
    }

    /** Handles an ordered message that this sender sent in another ring. */
    void onForeignMcast(int sender) {
        if (sender == 0) {
            stats.rxMsgDropped++;
            return;
        }
        if (mergeBackoff.holdsOff(sender) || !passesTentativeGather(sender)) {
            return;
        }
        switch (ring.state) {
            case OPERATIONAL -> {
                if (admits(sender)) {
                    membership.gatherWith(sender, GatherReason.FOREIGN_MESSAGE_IN_OPERATIONAL);
                }
            }
            case GATHER -> {
                if (!ring.proc.contains(sender)) {
                    membership.gatherWith(sender, GatherReason.FOREIGN_MESSAGE_IN_GATHER);
                }
            }
            case COMMIT, RECOVERY -> stats.rxMsgDropped++;
        }
    }

    void onMergeDetect(MergeDetect detect) {
        if (detect.ringId.equals(ring.ringId) || detect.systemFrom == 0) {
            return;
        }
        if (mergeBackoff.holdsOff(detect.systemFrom) || !passesTentativeGather(detect.systemFrom)) {
            return;
        }
        switch (ring.state) {
            case OPERATIONAL -> {
                if (admits(detect.systemFrom)) {
                    membership.gatherWith(detect.systemFrom, GatherReason.MERGE_IN_OPERATIONAL);
                }
            }
            case GATHER -> {
                if (!ring.proc.contains(detect.systemFrom)) {
                    membership.gatherWith(detect.systemFrom, GatherReason.MERGE_IN_GATHER);
                }
            }
            case COMMIT, RECOVERY -> {}
        }
    }

    /**
     * Returns whether traffic from another ring should be handled. Traffic from a node outside the ring undoes a
     * tentative gather, because it would have made the installed ring gather. Traffic from the successor of the exited
     * process does not: the notice has cleared knet's duplicate window, so that traffic gets through sooner than
     * without a notice, and would start the consensus timeout too early.
     */
    private boolean passesTentativeGather(int sender) {
        if (ring.isTentative && admits(sender) && !ring.members.contains(sender)) {
            membership.undoTentativeGather();
        }
        return !ring.isTentative;
    }

    void onJoin(MembJoin join) {
        if (!isPlausible(join)) {
            stats.rxMsgDropped++;
            return;
        }
        if (join.isExitNotice() && ring.incarnation != 0) {
            onExitNotice(join);
            return;
        }
        boolean isTentative = join.isTentative() && ring.incarnation != 0;
        if (!isTentative) {
            exitNotices.onJoin(join);
            peerCapabilities.onJoin(join);
        }
        if (pauses.isStaleInput() && !join.isLeave()) {
            long pauseMs = pauses.takePauseMs();
            if (pauseMs > 0) {
                log.notice(
                        EventData.of(EventCode.PAUSED).withAmount(pauseMs),
                        "Process pause detected for %d ms, flushing membership messages.",
                        pauseMs);
            }
            return;
        }
        if (isTentative) {
            onTentativeJoin(join);
            return;
        }
        ring.highestRingSeq = Math.max(ring.highestRingSeq, join.ringSeq);
        if (mergeBackoff.holdsOff(join)) {
            return;
        }
        if (ring.isTentative) {
            if (membership.isIgnorable(join) || isTooEarly(join)) {
                return;
            }
            membership.undoTentativeGather();
        }
        switch (ring.state) {
            case OPERATIONAL -> {
                if (!membership.isIgnorable(join) && !isTooEarly(join)) {
                    membership.processJoin(join);
                }
            }
            case GATHER -> membership.processJoin(join);
            case COMMIT -> {
                if (isOfFormingRing(join) || membership.withdrawsConsent(join)) {
                    membership.processJoinWhileForming(join);
                    membership.enterGather(GatherReason.JOIN_IN_COMMIT);
                }
            }
            case RECOVERY -> {
                if (isOfFormingRing(join)) {
                    membership.processJoinWhileForming(join);
                    recovery.onTokenLoss();
                    membership.enterGather(GatherReason.JOIN_IN_RECOVERY);
                }
            }
        }
    }

    /**
     * Tries to form a ring of all remaining members. If one of them is partitioned at the same time, the attempt fails
     * and must have no effect on timing: an earlier consensus timeout would evict that member while it still has
     * quorum, and a later one would let it keep quorum for longer.
     */
    private void onExitNotice(MembJoin notice) {
        int nodeId = notice.systemFrom;
        if (!exitNotices.isAboutMember(notice)) {
            log.debug("Ignoring a late exit notice of node %s", Integer.toUnsignedString(nodeId));
            return;
        }
        if (mayGatherTentatively() && ring.isInstalledByAll && !ring.failed.contains(nodeId)) {
            log.departure(EventCode.NODE_CRASHED, nodeId, "has exited, as its machine reports");
            membership.gatherTentatively(nodeId);
        }
        // Another member's join may have reported the exit first.
        if (ring.failed.contains(nodeId)) {
            ring.exited.add(nodeId);
        }
    }

    /**
     * Handles a join of a tentative gather. An ordinary gather ignores it, because it would not have been sent without
     * the notice, and the ordinary gather's own joins undo the sender's tentative one.
     */
    private void onTentativeJoin(MembJoin join) {
        if (mayGatherTentatively() && exitNotices.isFromMember(join)) {
            if (!ring.failed.isSuperset(join.failedList)) {
                membership.gatherTentatively(join.failedList);
            }
            if (ring.isTentative) {
                membership.processJoin(join);
            }
        }
    }

    private boolean mayGatherTentatively() {
        return (ring.state == TotemState.OPERATIONAL || (ring.state == TotemState.GATHER && ring.isTentative))
                && !ringTimers.isTokenOverdue();
    }

    private boolean isTooEarly(MembJoin join) {
        return !ring.members.contains(join.systemFrom) && !admits(join.systemFrom);
    }

    /**
     * Returns whether this sender's traffic from another ring may start a gather. It may not if the sender has answered
     * hardly any pings for a consensus timeout. The merge would fail, and could interrupt the synchronization in which
     * a minority learns that it has lost quorum.
     */
    private boolean admits(int sender) {
        long sinceNanos = timers.nowNanos() - ring.parameters.get(CONSENSUS_MS) * NANOS_PER_MS;
        return admitsOutsiders() && (ring.members.contains(sender) || !below.isDeafSince(sender, sinceNanos));
    }

    /**
     * Returns whether nodes outside the ring may start a gather. They may not until all members have installed the
     * ring. If the previous ring was short-lived, they also may not during the first join period. Joins that were sent
     * while those rings were forming may still be in flight, with outdated failed lists. A gather that receives one
     * evicts its sender at once, and rings then split and re-form forever, as fast as the network carries joins. A
     * member that is interrupted in RECOVERY each time spreads its stale failed list in the same way. Waiting loses
     * nothing: joins are repeated after a join period, and traffic and merge detects continue.
     */
    private boolean admitsOutsiders() {
        return ring.isInstalledByAll
                && (!ring.isFormedAgainAtOnce
                        || timers.nowNanos() - ring.installedNanos >= ring.parameters.get(JOIN_MS) * NANOS_PER_MS);
    }

    private boolean isOfFormingRing(MembJoin join) {
        return ring.newMembers.contains(join.systemFrom) && join.ringSeq >= ring.ringId.seq();
    }

    /**
     * Returns false for joins that no correct node sends, and that could make the ring sequence wrap or bring node id 0
     * into the ring.
     */
    private static boolean isPlausible(MembJoin join) {
        return join.systemFrom != 0
                && join.ringSeq >= 0
                && join.ringSeq < MembJoin.RING_SEQ_LIMIT
                && hasNoZero(join.procList)
                && hasNoZero(join.failedList);
    }

    private static boolean hasNoZero(int[] ids) {
        for (int id : ids) {
            if (id == 0) {
                return false;
            }
        }
        return true;
    }

    void onCommitToken(CommitToken token) {
        log.debug("got commit token");
        if (!token.isWellFormed()) {
            stats.rxMsgDropped++;
            return;
        }
        switch (ring.state) {
            case OPERATIONAL -> {}
            case GATHER -> {
                if (membership.isAcceptable(token)) {
                    membership.enterCommit(token);
                }
            }
            case COMMIT -> {
                if (isOfFormingRing(token) && token.membIndex == token.addr.length) {
                    ring.isTentative = false;
                    recovery.enter(token);
                }
            }
            case RECOVERY -> {
                if (ring.isRepresentative() && !ring.originatedOrfToken && isOfFormingRing(token)) {
                    recovery.sendInitialToken();
                }
            }
        }
    }

    private boolean isOfFormingRing(CommitToken token) {
        return token.ringId.equals(ring.ringId) && ring.newMembers.equalsSet(token.addr);
    }
}
