package org.quorate.totem;

import java.util.function.Consumer;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.base.wire.Endian;
import org.quorate.totem.wire.OrfToken;

/**
 * Delays an arriving token briefly for the local file system (docs/internals/ring-optimizations.md). The file system's
 * acknowledgement of a change, and the change that follows a commit, usually arrive just after the token has left, and
 * would each have to wait for a rotation.
 *
 * <p>The token waits before its visit begins. To the protocol, the delay is therefore indistinguishable from a slower
 * network, and all guarantees still hold.
 */
final class PmxcfsTokenDelay {
    /** A token waits at most this long if each acknowledgement is multicast. */
    private static final long LIMIT_NANOS = 1_000_000;

    /** A message that misses a bundle costs a rotation and a second bundle for all, so it is worth a longer wait. */
    private static final long BUNDLED_LIMIT_NANOS = 4_000_000;

    /** The delays at all members together may take this many ns per ms of the token timeout, that is, a tenth of it. */
    private static final long NANOS_PER_TIMEOUT_MS = 100_000;

    /**
     * For this many visits after another node's change, a commit here also needs this node's own acknowledgement to be delivered. The
     * next change then cannot come while the token waits.
     */
    private static final int SHARED_VISITS = 3;

    private final Timers timers;
    private final Timer timer;
    private final Consumer<OrfToken> visit;
    private final OrfToken token = new OrfToken();
    private final byte[] tokenBytes = new byte[OrfToken.MAX_BYTES];
    private boolean isWaiting;
    private long arrivalNanos;
    private long lastVisitNanos;
    private long ackLimitNanos;

    /** Whether a change was delivered that the file system has not acknowledged. */
    private boolean isAckDue;

    /**
     * Whether the file system is expected to acknowledge. One that is stopped, slow or in a mixed group is waited for
     * once, and then not again until it has acknowledged a change.
     */
    private boolean isAcknowledging;

    // These count what has happened since the last visit began.
    private int ownDelivered;
    private int othersDelivered;
    private int queuedChanges;
    private int queuedOthers;

    /** The file system has one acknowledgement in flight at most, so no other can come before the token has taken this one. */
    private boolean isAckQueued;

    /** The number of visits for which another node still counts as writing. */
    private int sharedVisits;

    /** The number of changes that this node's callers had in flight when the token arrived. */
    private int writers;

    /**
     * The same number at the previous arrival. Two writers that alternate show up as two only at every other arrival.
     */
    private int writersBefore;

    /**
     * Creates the delay timer.
     *
     * @param visit begins the visit of a token that has been delayed
     */
    PmxcfsTokenDelay(Timers timers, Consumer<OrfToken> visit) {
        this.timers = timers;
        this.visit = visit;
        this.timer = timers.create("token waits for the file system", this::visitOrWait);
    }

    /** Returns how long a token may wait for an acknowledgement; 0 if the token timeout leaves no room for a wait at every member. */
    static long limitNanos(int members, long tokenMs, boolean areAcksCarried) {
        long share = tokenMs * NANOS_PER_TIMEOUT_MS / members;
        if (share < LIMIT_NANOS) {
            return 0;
        }
        return areAcksCarried ? Math.min(share, BUNDLED_LIMIT_NANOS) : LIMIT_NANOS;
    }

    /** Records that a message has been queued. */
    void onMessage() {
        queuedOthers++;
        if (isWaiting) {
            // The timer runs after this input, when the kind of the message is known.
            timer.start(0);
        }
    }

    void onStep(PmxcfsCommitStep step) {
        switch (step) {
            case CHANGE_QUEUED -> {
                queuedOthers--;
                queuedChanges++;
            }
            case ACK_QUEUED -> {
                queuedOthers--;
                isAckDue = false;
                isAcknowledging = true;
                isAckQueued = true;
            }
            case BUNDLE_QUEUED -> queuedOthers--;
            case OWN_CHANGE_DELIVERED -> {
                isAckDue = true;
                ownDelivered++;
            }
            case OTHER_CHANGE_DELIVERED -> {
                isAckDue = true;
                othersDelivered++;
            }
        }
    }

    /**
     * Handles an arriving token, and returns whether a copy of it is being delayed. If not, the caller begins the
     * visit. A token that arrives while another is delayed overtakes it, as it could in the network.
     *
     * @param limitNanos the result of {@link #limitNanos}, or 0 if the state of the ring allows no delay
     */
    boolean delays(OrfToken arrived, long limitNanos) {
        if (isWaiting) {
            return false;
        }
        arrivalNanos = timers.nowNanos();
        writersBefore = writers;
        writers = ownDelivered + queuedChanges;
        ackLimitNanos = limitNanos;
        long left = limitNanos > 0 ? leftNanos() : 0;
        if (left <= 0) {
            resetCounts();
            return false;
        }
        var _ = token.decode(tokenBytes, 0, arrived.encode(tokenBytes, 0), Endian.LITTLE);
        isWaiting = true;
        timer.start(left);
        return true;
    }

    private long leftNanos() {
        if (queuedOthers > 0 || !isAcknowledging) {
            return 0;
        }
        long waited = timers.nowNanos() - arrivalNanos;
        if (isAckDue && !isAckQueued) {
            return ackLimitNanos - waited;
        }
        // The next change may never come, and the others see the last one only after this wait. So it lasts no longer
        // than the rotation that it can save.
        return awaitsChange() ? Math.clamp(arrivalNanos - lastVisitNanos, LIMIT_NANOS, ackLimitNanos) - waited : 0;
    }

    /** Returns whether this node is the only writer, and one of its callers has not sent its next change yet. */
    boolean awaitsChange() {
        boolean isOnlyWriter = ownDelivered > 0 && othersDelivered == 0 && sharedVisits == 0;
        return isOnlyWriter && queuedChanges < Math.max(writers, writersBefore);
    }

    private void visitOrWait() {
        long left = leftNanos();
        if (left > 0) {
            timer.start(left);
            return;
        }
        isAcknowledging &= !isAckDue || isAckQueued || queuedOthers > 0;
        isWaiting = false;
        resetCounts();
        visit.accept(token);
    }

    private void resetCounts() {
        lastVisitNanos = timers.nowNanos();
        sharedVisits = othersDelivered > 0 ? SHARED_VISITS : Math.max(0, sharedVisits - 1);
        isAckQueued = false;
        ownDelivered = 0;
        othersDelivered = 0;
        queuedChanges = 0;
        queuedOthers = 0;
    }
}
