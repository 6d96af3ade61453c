package org.quorate.simulation.lease;

import org.quorate.ha.lease.WatchdogTimeouts;

/** A watchdog device, which is up to 10 % fast or slow. */
final class Watchdog {
    private final Timeline time;
    private final double slowness;
    private final Runnable reset;
    private WatchdogTimeouts timeouts;
    private double expiry = Double.POSITIVE_INFINITY;

    Watchdog(Timeline time, WatchdogTimeouts timeouts, double slowness, Runnable reset) {
        this.time = time;
        this.timeouts = timeouts;
        this.slowness = slowness;
        this.reset = reset;
    }

    WatchdogTimeouts timeouts() {
        return timeouts;
    }

    /** Returns the last moment at which a feed prevents the reset. */
    double lastMoment() {
        return expiry - 0.01;
    }

    void feed(int seconds) {
        timeouts = timeouts.withPresent(seconds);
        expiry = time.now() + seconds * 1000 * slowness;
        time.at(expiry, () -> {
            if (time.now() >= expiry) {
                reset.run();
            }
        });
    }

    void disarm() {
        expiry = Double.POSITIVE_INFINITY;
    }
}
