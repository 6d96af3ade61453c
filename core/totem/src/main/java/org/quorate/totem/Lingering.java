package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.TOKEN_LINGER_MS;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.totem.wire.OrfToken;

/**
 * When a visit waits for more messages (docs/operating/speed.md). A client that sends its next message when the last has come back would wait a
 * rotation for each, in which nobody else has anything to send. It is off by default, because a node that is cut off while it
 * lingers delivers a whole chain of such messages to itself.
 */
final class Lingering {
    private static final long NANOS_PER_MS = 1_000_000;

    /** More at a time come from a client that does not wait, and are better packed for a rotation. */
    private static final int MOST_MESSAGES = 8;

    /** The next message is waited for this part of the whole time. */
    private static final int PAUSES = 3;

    private final RingState ring;
    private final Timers timers;
    private final Timer next;
    private boolean isOn;
    private long endNanos;

    /** Whether a message is queued that must neither be sent during a linger nor start one. */
    private boolean hasExcluded;

    /** Taken since packets were numbered last. */
    private int messages;

    private int lastOwnSeq;
    private long lastOwnNanos = Long.MIN_VALUE / 2;

    /** @param goOn called when there are messages, or none have come in time */
    Lingering(RingState ring, Timers timers, Runnable goOn) {
        this.ring = ring;
        this.timers = timers;
        this.next = timers.create("token lingers", goOn);
    }

    private long longestNanos() {
        return ring.parameters.get(TOKEN_LINGER_MS) * NANOS_PER_MS;
    }

    /** At the start of a visit: whether the ring has carried nothing since this member's last packet, a moment ago. */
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
            // not at once: what comes with it shares the packet
            next.start(0);
        }
    }

    /** A message that was just queued must wait for the token's next arrival. */
    void exclude() {
        hasExcluded = true;
    }

    boolean hasExcluded() {
        return hasExcluded;
    }

    /** The token leaves, and no message is queued. */
    void onAllSent() {
        hasExcluded = false;
    }

    /**
     * The visit has numbered what there was; returns whether it waits for more.
     *
     * @param packets how many that were
     * @param mayWait whether all else allows it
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

    /** The token is no longer of use. */
    void stop() {
        isOn = false;
        next.cancel();
    }
}
