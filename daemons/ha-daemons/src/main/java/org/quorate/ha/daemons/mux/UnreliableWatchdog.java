package org.quorate.ha.daemons.mux;

import java.io.IOException;
import org.quorate.ha.lease.WatchdogTimeouts;

/** An inherited device that may reset the node late or never. Once it is disarmed, the guard goes on as on a machine without one. */
final class UnreliableWatchdog implements WatchdogDevice {
    private final Runnable onDisarmed;
    private WatchdogDevice device;

    UnreliableWatchdog(WatchdogDevice device, Runnable onDisarmed) {
        this.device = device;
        this.onDisarmed = onDisarmed;
    }

    @Override
    public WatchdogTimeouts timeouts() {
        return device.timeouts();
    }

    @Override
    public void feed(int timeoutSeconds) throws IOException {
        device.feed(timeoutSeconds);
    }

    @Override
    public void disarm() throws IOException {
        if (descriptor() >= 0) {
            WatchdogDevice armed = device;
            // The descriptor is closed even if this fails.
            device = NONE;
            armed.disarm();
            onDisarmed.run();
        }
    }

    @Override
    public int descriptor() {
        return device.descriptor();
    }
}
