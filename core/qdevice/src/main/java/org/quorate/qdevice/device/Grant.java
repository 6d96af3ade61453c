package org.quorate.qdevice.device;

import java.util.stream.LongStream;
import org.quorate.base.RingId;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.Vote;

/**
 * One server's vote for this node, and when it may be cast. A server gives the vote to one partition at a time, but cannot take it from a node that
 * it does not reach. Two rules close that gap (docs/operating/differences.md 30):
 *
 * <ul>
 *   <li>the <em>lease</em>: a vote runs out unless the server goes on answering;
 *   <li>the <em>handover</em>: it counts only when the server has stood by it for as long as another's can last.
 * </ul>
 */
final class Grant {
    /** The weakest first. */
    enum Stance {
        WITHHELD,
        /** Not yet, but nothing speaks against it. */
        PENDING,
        CAST
    }

    private static final long NEVER = Long.MAX_VALUE;

    private final DeviceSettings settings;
    private final Partition partition;
    private final Timers timers;

    /** The end of the handover. It begins with an ACK, and anew after each NACK or lost connection, but not with a new ring. */
    private long countsFromNanos = NEVER;

    private long leaseEndNanos;
    private RingId grantedRing = RingId.NONE;

    /** In which the vote is cast without the server. */
    private RingId keptRing = RingId.NONE;

    Grant(DeviceSettings settings, Partition partition, Timers timers) {
        this.settings = settings;
        this.partition = partition;
        this.timers = timers;
    }

    void onVote(Vote vote, RingId ring) {
        if (vote == Vote.NACK) {
            // also for a former ring: the vote may have gone to others
            countsFromNanos = NEVER;
            keptRing = RingId.NONE;
        } else if (vote == Vote.ACK) {
            countsFromNanos =
                    Math.min(countsFromNanos, timers.nowNanos() + DeviceSettings.nanos(settings.handoverMillis()));
            grantedRing = ring;
        }
    }

    /** The lease counts from the request, for nobody knows how long the answer was on its way. */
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

    /** What an operator asks for by lms with wait_for_all (spec 80 §6.4). */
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

    /** For how long only the handover keeps the vote from being cast; 0 if it does not. */
    long handoverLeftMillis() {
        return stance() == Stance.PENDING && grantedRing.equals(partition.ring)
                ? Math.ceilDiv(countsFromNanos - timers.nowNanos(), 1_000_000)
                : 0;
    }

    /** When time alone can change the stance. */
    LongStream turningPoints() {
        return LongStream.of(countsFromNanos, leaseEndNanos).filter(at -> at > timers.nowNanos());
    }
}
