package org.quorate.qdevice.device;

import java.util.stream.LongStream;
import org.quorate.base.RingId;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.Vote;

/**
 * Tracks one qnetd's vote for this node, and decides when it may be cast. qnetd gives the vote to one partition at a
 * time, but cannot revoke it from a node that it cannot reach. Two rules close that gap (docs/operating/differences.md
 * 30):
 *
 * <ul>
 *   <li>the <em>lease</em>: a vote expires unless qnetd keeps answering;
 *   <li>the <em>handover</em>: a vote counts only after qnetd has upheld it for as long as another node's vote can
 *       last.
 * </ul>
 */
final class Grant {
    /** The states of the vote, from weakest to strongest. */
    enum Stance {
        WITHHELD,
        /** The vote is not cast yet, but it has not been refused or lost either. */
        PENDING,
        CAST
    }

    private static final long NEVER = Long.MAX_VALUE;

    private final DeviceSettings settings;
    private final Partition partition;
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

    Grant(DeviceSettings settings, Partition partition, Timers timers) {
        this.settings = settings;
        this.partition = partition;
        this.timers = timers;
    }

    void onVote(Vote vote, RingId ring) {
        if (vote == Vote.NACK) {
            // This also applies to a NACK for an earlier ring, because the vote may have gone to other nodes.
            countsFromNanos = NEVER;
            keptRing = RingId.NONE;
        } else if (vote == Vote.ACK) {
            countsFromNanos =
                    Math.min(countsFromNanos, timers.nowNanos() + DeviceSettings.nanos(settings.handoverMillis()));
            grantedRing = ring;
        }
    }

    /**
     * Renews the lease. It counts from the time of the request, because it is unknown how long the answer was in
     * transit.
     */
    void onAnswered(long askedNanos) {
        leaseEndNanos = askedNanos + DeviceSettings.nanos(settings.leaseMillis());
    }

    void onDisconnected() {
        boolean isKept = switch (settings.algorithm) {
            case FFSPLIT -> false;
            case LMS -> outlastsServer();
            case TWO_NODE_LMS, TEST -> !settings.handsOver || !partition.isContested(settings.algorithm);
        };
        keptRing = isKept && stance() == Stance.CAST ? partition.ring : RingId.NONE;
        countsFromNanos = NEVER;
    }

    /**
     * Returns whether the vote survives the loss of qnetd, which an operator requests with lms and wait_for_all (spec
     * 80 §6.4).
     */
    boolean outlastsServer() {
        return settings.algorithm == Algorithm.LMS && settings.waitsForAll && partition.isQuorate;
    }

    Stance stance() {
        if (keptRing.equals(partition.ring)) {
            return Stance.CAST;
        }
        if (countsFromNanos == NEVER) {
            return Stance.WITHHELD;
        }
        if (!partition.isContested(settings.algorithm)) {
            return Stance.CAST;
        }
        if (settings.handsOver && timers.nowNanos() >= leaseEndNanos && !outlastsServer()) {
            return Stance.WITHHELD;
        }
        return grantedRing.equals(partition.ring) && timers.nowNanos() >= countsFromNanos
                ? Stance.CAST
                : Stance.PENDING;
    }

    /** Returns the remaining milliseconds if only the handover prevents the vote from being cast, and 0 otherwise. */
    long handoverLeftMillis() {
        return stance() == Stance.PENDING && grantedRing.equals(partition.ring)
                ? Math.ceilDiv(countsFromNanos - timers.nowNanos(), 1_000_000)
                : 0;
    }

    /** Returns the future times at which the state of the vote can change without an event. */
    LongStream turningPoints() {
        return LongStream.of(countsFromNanos, leaseEndNanos).filter(at -> at > timers.nowNanos());
    }
}
