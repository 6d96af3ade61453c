package org.quorate.daemon;

import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.config.cmap.CmapValue;
import org.quorate.runtime.EventLoopHook;

/** Samples the token rotation time once a minute, and writes a summary to the event history every ten minutes. */
final class TokenRotationSampler implements EventLoopHook {
    private static final long LOOK_NANOS = 60_000_000_000L;
    private static final int LOOKS = 10;

    private final Function<String, Map<String, CmapValue>> statistics;
    private final BiConsumer<EventData, String> history;
    private LongSummaryStatistics rotations = new LongSummaryStatistics();
    private long nextNanos = -1;
    private long sentAgain;

    /**
     * Creates the sampler.
     *
     * @param statistics returns the node's statistics that have a prefix
     */
    TokenRotationSampler(Function<String, Map<String, CmapValue>> statistics, BiConsumer<EventData, String> history) {
        this.statistics = statistics;
        this.history = history;
    }

    @Override
    public void afterInputs(long nowNanos) {
        if (nextNanos >= 0 && nowNanos < nextNanos) {
            return;
        }
        if (nextNanos >= 0) {
            look();
        }
        nextNanos = nowNanos + LOOK_NANOS;
    }

    private void look() {
        Map<String, CmapValue> now = statistics.apply("stats.srp.");
        rotations.accept(number(now, "mtt_rx_token"));
        if (rotations.getCount() == LOOKS) {
            long total = number(now, "mcast_retx");
            long averageMs = Math.round(rotations.getAverage());
            history.accept(
                    EventData.of(EventCode.TOKEN_TIMES).withAmount(averageMs),
                    "Token rotation: " + averageMs + " ms on average, "
                            + rotations.getMax() + " ms in the worst minute; "
                            + (total < sentAgain ? total : total - sentAgain)
                            + " packets were retransmitted");
            sentAgain = total;
            rotations = new LongSummaryStatistics();
        }
    }

    private static long number(Map<String, CmapValue> statistics, String name) {
        return Objects.requireNonNull(statistics.get("stats.srp." + name)).asLong();
    }

    @Override
    public long nextDeadlineNanos() {
        return nextNanos < 0 ? Long.MAX_VALUE : nextNanos;
    }
}
