package org.quorate.ha.daemons.linux;

import java.util.concurrent.TimeUnit;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaClock;
import org.quorate.posix.SystemClocks;

/** The clocks of this machine. On Linux, the monotonic clock of every JVM is CLOCK_MONOTONIC itself, so processes agree. */
public final class SystemHaClock implements HaClock {
    public SystemHaClock() {}

    @Override
    public long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(SystemClocks.monotonicNanos());
    }

    @Override
    public long epochSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(SystemClocks.realtimeNanos());
    }

    @Override
    public void sleep(long millis) {
        try {
            Thread.sleep(Math.max(0, millis));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HaException("interrupted", e);
        }
    }
}
