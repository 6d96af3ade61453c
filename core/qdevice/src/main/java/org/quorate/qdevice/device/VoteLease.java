package org.quorate.qdevice.device;

import java.util.stream.LongStream;
import org.quorate.base.RingId;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdVote;

/**
 * Tracks one qnetd's vote for this node, and decides when it may be cast. qnetd gives the vote to one partition at a
 * time, but cannot revoke it from a node that it cannot reach. Two rules close that gap (docs/reference/differences.md
 * 30):
 *
 * <ul>
 *   <li>the <em>lease</em>: a vote expires unless qnetd keeps answering;
 *   <li>the <em>handover</em>: a vote counts only after qnetd has upheld it for as long as another node's vote can
 *       last.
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
     * but not with a new ring.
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
            // This also applies to a NACK for an earlier ring, because the vote may have gone to other nodes.
            countsFromNanos = NEVER;
            keptRing = RingId.NONE;
        } else if (vote == QnetdVote.ACK) {
            countsFromNanos =
                    Math.min(countsFromNanos, timers.nowNanos() + QdeviceSettings.nanos(settings.handoverMillis()));
            grantedRing = ring;
        }
    }

    /**
     * Renews the lease. It counts from the time of the request, because it is unknown how long the answer was in
     * transit.
     */
    void onAnswered(long askedNanos) {
        leaseEndNanos = askedNanos + QdeviceSettings.nanos(settings.leaseMillis());
    }

    void onDisconnected() {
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
     * 80 §6.4).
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
        if (!partition.isContested(settings.algorithm)) {
            return VoteState.CAST;
        }
        if (settings.handsOver && timers.nowNanos() >= leaseEndNanos && !outlastsServer()) {
            return VoteState.WITHHELD;
        }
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
