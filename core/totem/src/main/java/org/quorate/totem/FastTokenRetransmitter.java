package org.quorate.totem;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Resends the token if it has not come back within twice the usual rotation time (docs/internals/failure-detection.md). It is
 * unknown where the token was lost, so every member resends its own. The ring's regular timers keep running alongside,
 * and only they decide that a token is lost for good.
 */
final class FastTokenRetransmitter {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * The margin that is added to the measured time. It is smaller on a lossy ring, where a late token is usually a
     * lost one.
     */
    private static final long MARGIN_NANOS = 5 * NANOS_PER_MS;

    private static final long LOSSY_MARGIN_NANOS = NANOS_PER_MS;

    /**
     * The interval between resends doubles up to this limit. The limit is low so that, once a link is bypassed, the
     * other link is used soon.
     */
    private static final long LONGEST_PAUSE_NANOS = 40 * NANOS_PER_MS;

    /** The delay after which the links are probed. A token that is this late is not just waiting for a CPU. */
    private static final long PROBE_AFTER_NANOS = 15 * NANOS_PER_MS;

    /**
     * The maximum number of repeated hold cancel requests, which is enough to outlast the bypassing of a link. A
     * request goes to all members, and each member may be sending one.
     */
    private static final int MOST_REQUESTS = 10;

    private final RingState ring;
    private final Timers timers;
    private final TotemTransport below;
    private final TotemPacketSender totemPacketSender;
    private final PacketLossEstimator losses;
    private final Timer overdue;

    /** The smoothed rotation time. */
    private long rotationNanos;

    private long expectedSinceNanos;
    private long pauseNanos;
    private int repeats;

    /** Whether this member has asked the representative to release the held token. */
    private boolean isAskedFor;

    FastTokenRetransmitter(
            RingState ring, Timers timers, TotemTransport below, TotemPacketSender sender, PacketLossEstimator losses) {
        this.ring = ring;
        this.timers = timers;
        this.below = below;
        this.totemPacketSender = sender;
        this.losses = losses;
        this.overdue = timers.create("token overdue", this::onOverdue);
    }

    /** Records that an ORF or commit token has been sent to another member. */
    void onSent() {
        FastLossRecovery repair = below.repair();
        if (repair == null) {
            return;
        }
        // An idle ring measures no losses, and a lost token would go unnoticed until the hold time is over.
        boolean isIdle = ring.tokenHeld && ring.state == TotemState.OPERATIONAL;
        if (isIdle || losses.isLossy()) {
            totemPacketSender.repeatStoredToken(repair);
        }
        if (!isIdle) {
            expect();
        }
    }

    /**
     * Asks the representative to release the token, if it holds it. The request can get lost too, so it is resent along
     * with the token.
     */
    void askForToken() {
        if (ring.tokenHeld && ring.state == TotemState.OPERATIONAL && !ring.left) {
            ring.tokenHeld = false;
            isAskedFor = true;
            totemPacketSender.sendHoldCancel();
        }
    }

    /** Starts waiting for a token that is rotating or is about to. */
    void expect() {
        if (!overdue.isArmed() && below.repair() != null && ring.newMembers.size() > 1) {
            expectedSinceNanos = timers.nowNanos();
            repeats = 0;
            pauseNanos = timeoutNanos();
            overdue.start(pauseNanos);
        }
    }

    private long timeoutNanos() {
        return 2 * rotationNanos + (losses.isLossy() ? LOSSY_MARGIN_NANOS : MARGIN_NANOS);
    }

    /** Records the arrival of the next token. */
    void onVisit() {
        if (overdue.isArmed()) {
            // A rotation with a resend may have been slow or may have had a loss. It gets little weight, or losses
            // would keep raising the delay.
            long took = Math.min(timers.nowNanos() - expectedSinceNanos, timeoutNanos());
            rotationNanos += (took - rotationNanos) / (repeats == 0 ? 4 : 32);
        }
        stop();
    }

    /** Stops waiting for a token. */
    void stop() {
        overdue.cancel();
        isAskedFor = false;
    }

    private void onOverdue() {
        FastLossRecovery repair = below.repair();
        if (repair == null || ring.left || ring.state == TotemState.GATHER) {
            stop();
            return;
        }
        repeats++;
        pauseNanos = Math.min(2 * pauseNanos, Math.max(LONGEST_PAUSE_NANOS, timeoutNanos()));
        overdue.start(pauseNanos);
        totemPacketSender.repeatStoredToken(repair);
        if (isAskedFor && repeats <= MOST_REQUESTS && ring.state == TotemState.OPERATIONAL) {
            totemPacketSender.sendHoldCancel();
        }
        if (timers.nowNanos() - expectedSinceNanos >= PROBE_AFTER_NANOS) {
            repair.probe();
        }
    }
}
