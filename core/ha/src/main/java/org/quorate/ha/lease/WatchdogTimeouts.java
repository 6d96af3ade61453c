package org.quorate.ha.lease;

/**
 * The timeouts that a watchdog device takes exactly, in seconds.
 *
 * @param present the timeout that is set
 */
public record WatchdogTimeouts(int least, int most, int present) {
    /** Stands for a node without a device. */
    public static final WatchdogTimeouts NONE = new WatchdogTimeouts(0, 0, 0);

    boolean exists() {
        return most > 0;
    }

    public WatchdogTimeouts withPresent(int seconds) {
        return new WatchdogTimeouts(least, most, seconds);
    }
}
