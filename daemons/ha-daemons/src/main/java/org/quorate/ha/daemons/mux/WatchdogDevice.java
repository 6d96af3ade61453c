package org.quorate.ha.daemons.mux;

import java.io.IOException;

/** An armed watchdog, which resets the machine unless it is fed. */
interface WatchdogDevice {
    void feed() throws IOException;

    /** Stops the timer for good. */
    void disarm() throws IOException;
}
