package org.quorate.management.linux;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import org.quorate.management.spi.HostClock;

/** The clocks of this machine. */
final class LinuxTime implements HostClock {
    @Override
    public Instant instant() {
        return Instant.now();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void pause(Duration time) throws InterruptedIOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            throw LinuxThreads.interrupted();
        }
    }
}
