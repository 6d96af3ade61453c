package org.quorate.totem;

import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.time.Timers;
import org.quorate.totem.wire.OrfToken;

/**
 * Logs the "Retransmit List" lines, with a rate limit. A ring that keeps running at full speed under loss would
 * otherwise write thousands per second.
 */
final class RetransmitListLogger {
    private static final long INTERVAL_NANOS = 1_000_000_000;

    private final Timers timers;
    private final TotemTransport below;
    private final TotemLog log;
    private long nextNanos;
    private int leftOut;

    RetransmitListLogger(Timers timers, TotemTransport below, TotemLog log) {
        this.timers = timers;
        this.below = below;
        this.log = log;
    }

    /** Logs the token's retransmit requests. */
    void logRequests(OrfToken token) {
        log.debug("Retransmit List %d", token.requestCount());
        if (below.repair() != null && timers.nowNanos() < nextNanos) {
            leftOut++;
            return;
        }
        nextNanos = timers.nowNanos() + INTERVAL_NANOS;
        StringBuilder requested = new StringBuilder();
        for (int i = 0; i < token.requestCount(); i++) {
            requested.append(Integer.toHexString(token.requestSeq(i))).append(' ');
        }
        if (leftOut > 0) {
            requested.append("(and ").append(leftOut).append(" lists since the last line)");
            leftOut = 0;
        }
        log.notice(EventData.of(EventCode.RETRANSMIT_LIST), "Retransmit List: %s", requested.toString());
    }
}
