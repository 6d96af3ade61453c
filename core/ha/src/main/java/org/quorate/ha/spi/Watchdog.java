package org.quorate.ha.spi;

import org.quorate.ha.HaException;

/** One daemon's connection to watchdog-mux. The methods that use it throw {@link HaException} if they fail. */
public interface Watchdog {
    /** Returns whether {@link #open} can be expected to succeed. This must not arm anything. */
    boolean isAvailable();

    /** Connects to a watchdog-mux that feeds a device. From then on, the node is reset unless updates follow. */
    void open();

    /** Postpones the reset until 60 s after {@code sinceMillis} of the monotonic clock, which is in the past. */
    void update(long sinceMillis);

    /** Disconnects cleanly, so that no reset follows. */
    void close();
}
