package org.quorate.totem;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Repeats the token when it has not come round in twice the usual time (docs/operating/failures.md). Nobody knows whose token was lost, so every member
 * repeats its own. The ring's timers run beside this as they always do, and alone decide that a token is lost for good.
 */
final class TokenWatch {
    private static final long NANOS_PER_MS = 1_000_000;

    /** Added to the measured time; less where packets get lost, for there a late token is a lost one as a rule. */
    private static final long MARGIN_NANOS = 5 * NANOS_PER_MS;

    private static final long LOSSY_MARGIN_NANOS = NANOS_PER_MS;

    /** Pauses between repeats double up to this: a link that is bypassed is to be used soon. */
    private static final long LONGEST_PAUSE_NANOS = 40 * NANOS_PER_MS;

    /** A token that is later than this is not only waiting for a processor. */
    private static final long PROBE_AFTER_NANOS = 15 * NANOS_PER_MS;

    /** Enough to outlast the bypassing of a link. A request goes to all members, and each may have one. */
    private static final int MOST_REQUESTS = 10;

    private final RingState ring;
    private final Timers timers;
    private final TotemTransport below;
    private final Outbox outbox;
    private final LossGauge losses;
    private final Timer overdue;

    /** Smoothed. */
    private long rotationNanos;

    private long expectedSinceNanos;
    private long pauseNanos;
    private int repeats;

    /** This member has asked the representative for the token it holds. */
    private boolean isAskedFor;

    TokenWatch(RingState ring, Timers timers, TotemTransport below, Outbox outbox, LossGauge losses) {
        this.ring = ring;
        this.timers = timers;
        this.below = below;
        this.outbox = outbox;
        this.losses = losses;
        this.overdue = timers.create("token overdue", this::onOverdue);
    }

    /** A token of either kind has left for another member. */
    void onSent() {
        LossRepair repair = below.repair();
        if (repair == null) {
            return;
        }
        // an idle ring measures no losses, and nobody misses its token before the time of holding is over
        boolean isIdle = ring.tokenHeld && ring.state == TotemState.OPERATIONAL;
        if (isIdle || losses.isLossy()) {
            outbox.repeatStoredToken(repair);
        }
        if (!isIdle) {
            expect();
        }
    }

    /** Asks the representative for the token, if it holds it. The request can get lost, too, and is repeated with the token. */
    void askForToken() {
        if (ring.tokenHeld && ring.state == TotemState.OPERATIONAL && !ring.left) {
            ring.tokenHeld = false;
            isAskedFor = true;
            outbox.sendHoldCancel();
        }
    }

    /** The token is on its way round, or is to be at once. */
    void expect() {
        if (!overdue.isArmed() && below.repair() != null && ring.newMembers.size() > 1) {
            expectedSinceNanos = timers.nowNanos();
            repeats = 0;
            pauseNanos = patienceNanos();
            overdue.start(pauseNanos);
        }
    }

    private long patienceNanos() {
        return 2 * rotationNanos + (losses.isLossy() ? LOSSY_MARGIN_NANOS : MARGIN_NANOS);
    }

    /** The next token is here. */
    void onVisit() {
        if (overdue.isArmed()) {
            // A rotation with a repeat may have been slow or may have had a loss, so it counts little: else losses
            // would feed the delay.
            long took = Math.min(timers.nowNanos() - expectedSinceNanos, patienceNanos());
            rotationNanos += (took - rotationNanos) / (repeats == 0 ? 4 : 32);
        }
        stop();
    }

    /** No token is expected any more. */
    void stop() {
        overdue.cancel();
        isAskedFor = false;
    }

    private void onOverdue() {
        LossRepair repair = below.repair();
        if (repair == null || ring.left || ring.state == TotemState.GATHER) {
            stop();
            return;
        }
        repeats++;
        pauseNanos = Math.min(2 * pauseNanos, Math.max(LONGEST_PAUSE_NANOS, patienceNanos()));
        overdue.start(pauseNanos);
        outbox.repeatStoredToken(repair);
        if (isAskedFor && repeats <= MOST_REQUESTS && ring.state == TotemState.OPERATIONAL) {
            outbox.sendHoldCancel();
        }
        if (timers.nowNanos() - expectedSinceNanos >= PROBE_AFTER_NANOS) {
            repair.probe();
        }
    }
}
