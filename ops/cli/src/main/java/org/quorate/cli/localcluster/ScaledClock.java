package org.quorate.cli.localcluster;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.spi.HaClock;

/**
 * The HA clock of a local cluster, which runs faster than real time so that a failover takes seconds instead of minutes. The wall clock
 * stays real, because it only gives the timestamps in files.
 *
 * @param speed the number of this clock's seconds in a real second, at least 1
 */
public record ScaledClock(int speed) implements HaClock {
    private static final int MAX_SPEED = 4;

    /**
     * Returns the clock for a cluster of this size. The ring is not scaled, and no lock can be renewed while it stalls after a partition.
     * That stall must fit well into the watchdog's timeout, or the healthy nodes would be reset too.
     */
    public static ScaledClock forNodes(int nodes) {
        long tokenMillis = 3000 + 650L * Math.max(0, nodes - 2);
        long stallMillis = tokenMillis + tokenMillis * 6 / 5;
        long tolerated = HaTimes.CLIENT_TIMEOUT - 2 * HaTimes.ROUND;
        return new ScaledClock(Math.clamp(tolerated / stallMillis, 1, MAX_SPEED));
    }

    /** Returns the real duration of so many milliseconds of this clock. */
    public Duration real(long millis) {
        return Duration.ofMillis(millis).dividedBy(speed);
    }

    @Override
    public long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) * speed;
    }

    @Override
    public long epochSeconds() {
        return Instant.now().getEpochSecond();
    }

    @Override
    public void sleep(long millis) {
        try {
            Thread.sleep(real(millis));
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new HaException("interrupted", stop);
        }
    }
}
