package org.quorate.ha.daemons.mux;

import java.io.IOException;
import org.quorate.ha.lease.WatchdogTimeouts;

/** An armed watchdog, which resets the machine unless it is fed. The defaults are those of a machine without one. */
interface WatchdogDevice {
    WatchdogDevice NONE = new WatchdogDevice() {};

    /** Returns the timeouts. In doubt, the present one is the longest that the device may have. */
    default WatchdogTimeouts timeouts() {
        return WatchdogTimeouts.NONE;
    }

    /** Returns whether there is a device, so that the node may promise a reset. */
    default boolean exists() {
        return false;
    }

    /** Restarts the timer exactly once, with this timeout from now on. */
    default void feed(int timeoutSeconds) throws IOException {}

    /** Stops the timer for good. */
    default void disarm() throws IOException {}

    /** Returns the file descriptor that a successor needs, or -1. */
    default int descriptor() {
        return -1;
    }
}
