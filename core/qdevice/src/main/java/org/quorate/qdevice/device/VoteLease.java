package org.quorate.qdevice.device;

import java.util.stream.LongStream;
import org.quorate.base.RingId;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdVote;

/**
 * Tracks one qnetd's vote for this node, and decides when it may be cast (docs/internals/qdevice-handover.md). A casts
 * the vote, and is cut off from both B and qnetd. qnetd drops A and gives the vote to B, but cannot tell A, so with
 * corosync-qdevice both are quorate for some seconds. Two rules close that gap:
 *
 * <ul>
 *   <li>the <em>lease</em>: A's vote expires unless qnetd keeps answering;
 *   <li>the <em>handover</em>: B's vote counts only after qnetd has upheld it for as long as A's can last.
 * </ul>
 */
final class VoteLease {
    /** The states of the vote, from weakest to strongest. */
    enum VoteState {
        WITHHELD,
        /** The vote is not cast yet, but it has not been refused or lost either. */
        PENDING,
        CAST
    }

    static final long NEVER = Long.MAX_VALUE;

    private final QdeviceSettings settings;
    private final LocalPartitionState partition;
    private final Timers timers;

    /**
     * The end of the handover. The handover starts with an ACK, and starts again after each NACK or lost connection,
     * when the vote may have been elsewhere. It does not start again with a new ring: if B crashes after qnetd has long
     * upheld A's vote, no partition without A can have had it, and A need not lose quorum for a handover.
     */
    private long countsFromNanos = NEVER;

    private long leaseEndNanos;
    private RingId grantedRing = RingId.NONE;

    /** The ring in which the vote is still cast without a connection to qnetd. */
    private RingId keptRing = RingId.NONE;

    VoteLease(QdeviceSettings settings, LocalPartitionState partition, Timers timers) {
        this.settings = settings;
        this.partition = partition;
        this.timers = timers;
    }

    void onVote(QnetdVote vote, RingId ring) {
        if (vote == QnetdVote.NACK) {
            // Even a NACK for an earlier ring counts. qnetd has given the vote to the other side meanwhile, which may
            // still be casting it when the ACK for the current ring arrives.
            countsFromNanos = NEVER;
            keptRing = RingId.NONE;
        } else if (vote == QnetdVote.ACK) {
            countsFromNanos =
                    Math.min(countsFromNanos, timers.nowNanos() + QdeviceSettings.nanos(settings.handoverMillis()));
            grantedRing = ring;
        }
    }

    /**
     * Renews the lease, from the time of the request. qnetd's own timeout runs from the arrival of that request. If the
     * answer is delayed by 10 s and the lease began only then, this node would cast the vote for 10 s longer than the
     * other side's handover allows for.
     */
    void onAnswered(long askedNanos) {
        leaseEndNanos = askedNanos + QdeviceSettings.nanos(settings.leaseMillis());
    }

    void onDisconnected() {
        // qnetd may be running, and give the vote to the other side as soon as it misses this node, so the vote ends.
        // With 2nodelms it is kept while both nodes are in the ring, where there is no other side, or if the operator
        // has switched the handover off. A kept vote is for this ring only, so that a later split does not leave it on
        // both sides.
        boolean isKept = switch (settings.algorithm) {
            case FFSPLIT -> false;
            case LMS -> outlastsServer();
            case TWO_NODE_LMS, TEST -> !settings.handsOver || !partition.isContested(settings.algorithm);
        };
        keptRing = isKept && stance() == VoteState.CAST ? partition.ring : RingId.NONE;
        countsFromNanos = NEVER;
    }

    /**
     * Returns whether the vote survives the loss of qnetd, which an operator requests with lms and wait_for_all (spec
     * 80 §6.4). The last node then stays quorate when qnetd fails too, and a node that has lost quorum must see all
     * others before it regains it.
     */
    boolean outlastsServer() {
        return settings.algorithm == QnetAlgorithmType.LMS && settings.waitsForAll && partition.isQuorate;
    }

    VoteState stance() {
        if (keptRing.equals(partition.ring)) {
            return VoteState.CAST;
        }
        if (countsFromNanos == NEVER) {
            return VoteState.WITHHELD;
        }
        // With ffsplit, three nodes lose one, and qnetd answers only when that node's connection has timed out. No
        // other partition can get the vote, so waiting for the answer would only stall the ring, and could cost it its
        // quorum.
        if (!partition.isContested(settings.algorithm)) {
            return VoteState.CAST;
        }
        // Packets to qnetd are dropped, so the connection looks open. qnetd has dropped this node by now, and the other
        // side's handover is running.
        if (settings.handsOver && timers.nowNanos() >= leaseEndNanos && !outlastsServer()) {
            return VoteState.WITHHELD;
        }
        // After a split both halves have an ACK for the old ring, so only one for this ring counts. Even then, a node
        // on the other side that qnetd cannot reach may cast the vote until the handover ends.
        return grantedRing.equals(partition.ring) && timers.nowNanos() >= countsFromNanos
                ? VoteState.CAST
                : VoteState.PENDING;
    }

    /** Returns since when qnetd has granted the vote without a break, or {@link #NEVER}. */
    long grantedSinceNanos() {
        return countsFromNanos == NEVER || timers.nowNanos() >= leaseEndNanos
                ? NEVER
                : countsFromNanos - QdeviceSettings.nanos(settings.handoverMillis());
    }

    /** Returns the remaining milliseconds if only the handover prevents the vote from being cast, and 0 otherwise. */
    long handoverLeftMillis() {
        return stance() == VoteState.PENDING && grantedRing.equals(partition.ring)
                ? Math.ceilDiv(countsFromNanos - timers.nowNanos(), 1_000_000)
                : 0;
    }

    /** Returns the future times at which the state of the vote can change without an event. */
    LongStream turningPoints() {
        return LongStream.of(countsFromNanos, leaseEndNanos).filter(at -> at > timers.nowNanos());
    }
}
