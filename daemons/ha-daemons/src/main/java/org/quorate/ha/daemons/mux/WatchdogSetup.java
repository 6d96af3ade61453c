package org.quorate.ha.daemons.mux;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.quorate.base.log.Level;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.ha.watchdog.WatchdogClientTable;
import org.quorate.host.WatchdogAvailability;
import org.quorate.host.WatchdogChoice;
import org.quorate.host.WatchdogSelector;

/** Gets the guard its watchdog, and publishes the choice until it is closed. */
final class WatchdogSetup implements AutoCloseable {
    private static final Duration TOOL_TIME = Duration.ofSeconds(20);

    private final WatchdogClientTable.Listener log;
    private boolean ownsFile;

    WatchdogSetup(WatchdogClientTable.Listener log) {
        this.log = log;
    }

    /** Without a device the guard still grants leases, and a node with a fence device can run services. */
    WatchdogDevice arm() {
        WatchdogSelector selector = WatchdogSelector.ofThisMachine(
                Objects.requireNonNullElse(System.getenv("WATCHDOG_MODULE"), ""), TOOL_TIME);
        try {
            if (WatchdogAvailability.isServed(WatchdogAvailability.SOCKET)) {
                // With a second device, this process would take the socket away from the other one.
                log.log(Level.ERROR, "another watchdog-mux is running; going on without a watchdog");
                return WatchdogDevice.NONE;
            }
            WatchdogDevice device =
                    selector.select(path -> LinuxWatchdogDevice.arm(path, log)).orElse(WatchdogDevice.NONE);
            publish(selector.choice());
            return device;
        } catch (IOException e) {
            publish(new WatchdogChoice("", List.of("cannot examine the watchdog: " + e)));
            return WatchdogDevice.NONE;
        }
    }

    /**
     * Takes over the device of the previous guard.
     *
     * @param fd the descriptor of the device, or -1 if there is none
     */
    WatchdogDevice resume(int fd, WatchdogTimeouts timeouts) {
        ownsFile = true;
        return fd < 0 ? WatchdogDevice.NONE : LinuxWatchdogDevice.inherit(fd, timeouts);
    }

    private void publish(WatchdogChoice choice) {
        if (choice.device().isEmpty()) {
            log.log(Level.ERROR, String.join("; ", choice.refusals()) + "; going on without a watchdog");
        } else {
            choice.refusals().forEach(refusal -> log.log(Level.NOTICE, refusal));
            log.log(Level.INFO, "using the watchdog " + choice.device());
        }
        try {
            choice.write(WatchdogChoice.FILE);
            ownsFile = true;
        } catch (IOException e) {
            log.log(Level.NOTICE, "cannot record the choice of the watchdog for the doctor: " + e);
        }
    }

    @Override
    public void close() throws IOException {
        if (ownsFile) {
            Files.deleteIfExists(WatchdogChoice.FILE);
        }
    }
}
