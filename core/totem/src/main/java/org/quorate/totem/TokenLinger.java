package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.TOKEN_LINGER_MS;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.totem.wire.OrfToken;

/**
 * Decides when a node keeps the token to wait for more messages (docs/internals/ring-optimizations.md). A client that sends each
 * message only after the previous one is delivered would otherwise wait one rotation per message, even if no other node
 * has anything to send. This is off by default, because a node that is partitioned while it lingers delivers a whole
 * chain of such messages to itself.
 */
final class TokenLinger {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * The largest batch of messages after which the token still lingers. Larger batches come from a client that does
     * not wait, and are better packed over a rotation.
     */
    private static final int MOST_MESSAGES = 8;

    /** The wait for the next message is the total linger time divided by this number. */
    private static final int PAUSES = 3;

    private final RingState ring;
    private final Timers timers;
    private final Timer next;
    private boolean isOn;
    private long endNanos;

    /** Whether a message is queued that must neither be sent during a linger nor start one. */
    private boolean hasExcluded;

    /** The number of messages accepted since packets were last numbered. */
    private int messages;

    private int lastOwnSeq;
    private long lastOwnNanos = Long.MIN_VALUE / 2;

    /**
     * Creates the linger timer.
     *
     * @param goOn called when messages have arrived, or when none arrived in time
     */
    TokenLinger(RingState ring, Timers timers, Runnable goOn) {
        this.ring = ring;
        this.timers = timers;
        this.next = timers.create("token lingers", goOn);
    }

    private long longestNanos() {
        return ring.parameters.get(TOKEN_LINGER_MS) * NANOS_PER_MS;
    }

    /**
     * Starts a visit, and returns whether this member's last packet is recent and the ring has carried nothing since.
     */
    boolean isOnlySender(OrfToken token) {
        endNanos = timers.nowNanos() + longestNanos();
        return token.seq == lastOwnSeq
                && token.requestCount() == 0
                && token.backlog == ring.previousBacklog
                && timers.nowNanos() - lastOwnNanos < longestNanos();
    }

    void onMessage() {
        messages++;
        if (isOn) {
            // The timer defers sending to the next input, so that messages that arrive together share a packet.
            next.start(0);
        }
    }

    /** Makes the message that was just queued wait for the token's next arrival. */
    void exclude() {
        hasExcluded = true;
    }

    boolean hasExcluded() {
        return hasExcluded;
    }

    /** Records that the token is leaving and no message is queued. */
    void onAllSent() {
        hasExcluded = false;
    }

    /**
     * Returns whether to wait for more messages, after the visit has numbered the queued ones.
     *
     * @param packets the number of packets that were numbered
     * @param mayWait whether all other conditions allow waiting
     */
    boolean waits(OrfToken token, int packets, boolean mayWait) {
        long left = endNanos - timers.nowNanos();
        isOn = mayWait && !hasExcluded && packets == 1 && messages <= MOST_MESSAGES && left > 0;
        messages = 0;
        if (packets > 0) {
            lastOwnSeq = token.seq;
            lastOwnNanos = timers.nowNanos();
        }
        if (isOn) {
            next.start(Math.min(left, longestNanos() / PAUSES));
        }
        return isOn;
    }

    /** Stops lingering, because the kept token is obsolete. */
    void stop() {
        isOn = false;
        next.cancel();
    }
}
