package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.MAX_MESSAGES;
import static org.quorate.config.key.TotemKeys.WINDOW_SIZE;

import org.quorate.totem.wire.OrfToken;

/**
 * Computes how many messages may be sent during one token visit (spec 20 §5.2.1), and lets a member slow down the
 * others.
 *
 * <p>The token counts the messages sent in one rotation, and no member sends beyond the window. A member that cannot
 * handle that many adds more to the count than it sent, so that only the part of the window that it can handle remains.
 * Every Totem implementation obeys that count, and the token itself keeps rotating as usual.
 */
final class TokenFlowControl {
    /**
     * The interval at which a closed window still lets about one packet per member through, so that other traffic on
     * the ring does not stall.
     */
    static final long PASSAGE_NANOS = 1_000_000_000;

    private final RingState ring;

    /** The amount that this member added to the count at its last visit, beyond what it sent. */
    private int reserved;

    private int share;
    private int passages;
    private long lastPassageNanos = Long.MIN_VALUE / 2;

    TokenFlowControl(RingState ring) {
        this.ring = ring;
    }

    /**
     * Returns how many messages this visit may send. The arithmetic is unsigned, like that of the peers, so a token
     * whose count exceeds the window imposes no limit.
     */
    int allowance(OrfToken token, int backlog, long nowNanos) {
        if (ring.transmitted == 0) {
            reserved = 0; // A new ring starts without a reservation.
        }
        share = share(nowNanos);
        int window = ring.parameters.get(WINDOW_SIZE);
        int allowed = ring.parameters.get(MAX_MESSAGES);
        int room = window - (token.fcc - reserved);
        if (Integer.compareUnsigned(allowed, room) > 0) {
            allowed = room;
        }
        ring.backlog = backlog;
        int total = token.backlog + ring.backlog - ring.previousBacklog;
        if (total != 0) {
            int fair = Integer.divideUnsigned(window * ring.previousBacklog, total);
            if (fair != 0 && Integer.compareUnsigned(allowed, fair) > 0) {
                allowed = fair;
            }
        }
        return allowed;
    }

    /**
     * Returns how much of the allowance left after retransmissions may be used for new messages. This member obeys the
     * limit that it imposes on the others.
     */
    int forNewMessages(int allowed) {
        return isOpen() || Integer.compareUnsigned(allowed, share) <= 0 ? allowed : share;
    }

    private boolean isOpen() {
        return share >= ring.parameters.get(WINDOW_SIZE);
    }

    /** Returns the part of the window that is left to each member. */
    private int share(long nowNanos) {
        int window = ring.parameters.get(WINDOW_SIZE);
        if (ring.windowPercent >= 100 || ring.state != TotemState.OPERATIONAL || ring.waitingTransAck) {
            return window;
        }
        int open = window * ring.windowPercent / 100;
        if (open > 0) {
            return open;
        }
        if (passages == 0 && nowNanos - lastPassageNanos >= PASSAGE_NANOS) {
            passages =
                    ring.members
                            .size(); // The free slot in a rotation goes to the first member that has something to send.
            lastPassageNanos = nowNanos;
        }
        if (passages == 0) {
            return 0;
        }
        passages--;
        return 1;
    }

    /** Adds what this visit sent to the token's counters. */
    void account(OrfToken token, int sent) {
        int others = token.fcc - ring.transmitted;
        reserved = isOpen() ? 0 : reserve(token, others + sent);
        token.fcc = others + sent + reserved;
        token.backlog += ring.backlog - ring.previousBacklog;
        ring.transmitted = sent + reserved;
        ring.previousBacklog = ring.backlog;
    }

    /**
     * Returns how much of the window to reserve. It leaves room for retransmissions, because a member that lacks a
     * message would otherwise be declared failed.
     */
    private int reserve(OrfToken token, int counted) {
        int window = ring.parameters.get(WINDOW_SIZE);
        if (Integer.compareUnsigned(counted, window) > 0) {
            return 0;
        }
        return Math.max(0, window - Math.max(share, token.requestCount()) - counted);
    }
}
