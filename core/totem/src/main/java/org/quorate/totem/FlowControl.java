package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.MAX_MESSAGES;
import static org.quorate.config.key.TotemKeys.WINDOW_SIZE;

import org.quorate.totem.wire.OrfToken;

/**
 * How many messages one visit of the token may send (spec 20 §5.2.1), and how a member makes the others send fewer.
 *
 * <p>The token counts what was sent in a rotation, and nobody sends beyond the window. A member that cannot take so much counts more
 * than it sent, so that only the part of the window that it can take is left. Every implementation of the ring obeys that, and the
 * token itself goes round as ever.
 */
final class FlowControl {
    /** Through a closed window one packet of each member passes about this often: what else the ring carries must not stand still. */
    static final long PASSAGE_NANOS = 1_000_000_000;

    private final RingState ring;

    /** What this member counted at its last visit beyond what it sent. */
    private int reserved;

    private int share;
    private int passages;
    private long lastPassageNanos = Long.MIN_VALUE / 2;

    FlowControl(RingState ring) {
        this.ring = ring;
    }

    /** All in unsigned arithmetic, as the peers count: a token with more than the window is no limit. */
    int allowance(OrfToken token, int backlog, long nowNanos) {
        if (ring.transmitted == 0) {
            reserved = 0; // another ring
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

    /** Of the allowance that retransmissions left, what new messages may take: this member is bound by what it asks of others. */
    int forNewMessages(int allowed) {
        return isOpen() || Integer.compareUnsigned(allowed, share) <= 0 ? allowed : share;
    }

    private boolean isOpen() {
        return share >= ring.parameters.get(WINDOW_SIZE);
    }

    /** The part of the window that is left to each member. */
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
            passages = ring.members.size(); // the room of one rotation goes to whoever comes first
            lastPassageNanos = nowNanos;
        }
        if (passages == 0) {
            return 0;
        }
        passages--;
        return 1;
    }

    /** Counts what this visit sent into the token. */
    void account(OrfToken token, int sent) {
        int others = token.fcc - ring.transmitted;
        reserved = isOpen() ? 0 : reserve(token, others + sent);
        token.fcc = others + sent + reserved;
        token.backlog += ring.backlog - ring.previousBacklog;
        ring.transmitted = sent + reserved;
        ring.previousBacklog = ring.backlog;
    }

    /** Retransmissions need room, too: without them the member that lacks a message would be declared failed. */
    private int reserve(OrfToken token, int counted) {
        int window = ring.parameters.get(WINDOW_SIZE);
        if (Integer.compareUnsigned(counted, window) > 0) {
            return 0;
        }
        return Math.max(0, window - Math.max(share, token.requestCount()) - counted);
    }
}
