package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.JOIN_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Detects whether this process was paused for a while, in which case the joins that piled up in the meantime are out of
 * date. The evidence is a timer of this node that expires late. corosync infers a pause from the age of a timestamp,
 * which is not refreshed when it enters OPERATIONAL, and so it loses joins when rings form in quick succession (spec 20
 * §10.3).
 */
final class PauseDetector {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final int BEATS_PER_TOKEN = 5;

    private final RingState ring;
    private final Timers timers;
    private final Timer beat;
    private long dueNanos;
    private long staleUntilNanos;
    private long pauseNanos;
    private boolean reported = true;

    PauseDetector(RingState ring, Timers timers) {
        this.ring = ring;
        this.timers = timers;
        this.beat = timers.create("process pause", this::onBeat);
    }

    void start() {
        long period = tokenNanos() / BEATS_PER_TOKEN;
        dueNanos = timers.nowNanos() + period;
        beat.start(period);
    }

    void stop() {
        beat.cancel();
    }

    private void onBeat() {
        check();
        start();
    }

    /**
     * Returns whether a join that is handled now was received during a pause. The backlog is drained within half a join
     * period, and a join that is not stale is repeated after a whole one.
     */
    boolean isStaleInput() {
        check();
        return timers.nowNanos() < staleUntilNanos;
    }

    /** Returns the length of the pause in ms on the first call after it, and 0 on later calls. */
    long takePauseMs() {
        if (reported) {
            return 0;
        }
        reported = true;
        return pauseNanos / NANOS_PER_MS;
    }

    /** Records a pause if more than half a token timeout has passed between two beats. */
    private void check() {
        long gap = timers.nowNanos() - dueNanos + tokenNanos() / BEATS_PER_TOKEN;
        if (gap > tokenNanos() / 2 && timers.nowNanos() >= staleUntilNanos) {
            pauseNanos = gap;
            reported = false;
            staleUntilNanos = timers.nowNanos() + ring.parameters.get(JOIN_MS) * NANOS_PER_MS / 2;
        }
    }

    private long tokenNanos() {
        return ring.parameters.get(TOKEN_MS) * NANOS_PER_MS;
    }
}
