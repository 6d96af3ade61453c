package org.quorate.ha.daemons.mux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.quorate.base.log.Level;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.ha.watchdog.WatchdogClientTable;
import org.quorate.host.WatchdogAvailability;
import org.quorate.host.WatchdogChoice;
import org.quorate.host.WatchdogSelector;

/** Gets the guard its watchdog, and publishes the choice until it is closed. */
final class WatchdogSetup implements AutoCloseable {
    private static final Duration TOOL_TIME = Duration.ofSeconds(20);

    /** During an upgrade, the device is armed and nobody feeds it. */
    private static final Duration UPGRADE_TOOL_TIME = Duration.ofSeconds(1);

    private final WatchdogClientTable.Listener log;
    private boolean ownsFile;

    WatchdogSetup(WatchdogClientTable.Listener log) {
        this.log = log;
    }

    /** Without a device the guard still grants leases, and a node with a fence device can run services. */
    WatchdogDevice arm() {
        WatchdogSelector selector = selector(TOOL_TIME);
        try {
            if (WatchdogAvailability.isServed(WatchdogAvailability.SOCKET)) {
                // With a second device, this process would take the socket away from the other one.
                log.log(Level.ERROR, "another watchdog-mux is running; going on without a watchdog");
                return WatchdogDevice.NONE;
            }
            WatchdogDevice device = select(selector).orElse(WatchdogDevice.NONE);
            publish(selector.choice());
            return device;
        } catch (IOException e) {
            publish(new WatchdogChoice("", List.of("cannot examine the watchdog: " + e)));
            return WatchdogDevice.NONE;
        }
    }

    /**
     * Takes over the device of the previous guard, and replaces it if that was a release which accepted an unreliable one.
     *
     * @param fd the descriptor of the device, or -1 if there is none
     * @param onDisarmed runs when an unreliable device for which there was no replacement has been disarmed
     */
    WatchdogDevice resume(int fd, WatchdogTimeouts timeouts, Runnable onDisarmed) {
        ownsFile = true;
        if (fd < 0) {
            return WatchdogDevice.NONE;
        }
        WatchdogDevice inherited = LinuxWatchdogDevice.inherit(fd, timeouts);
        WatchdogDevice device = inherited;
        try {
            Path path = Files.readSymbolicLink(Path.of("/proc/self/fd/" + fd));
            if ((WatchdogAvailability.choice().device() + ' ').startsWith(path + " ")) {
                return inherited;
            }
            WatchdogSelector selector = selector(UPGRADE_TOOL_TIME);
            if (!selector.keep(path)) {
                device = new UnreliableWatchdog(inherited, onDisarmed);
                Optional<WatchdogDevice> replacement = select(selector);
                if (replacement.isPresent()) {
                    device = replacement.get();
                    inherited.disarm();
                }
            }
            publish(selector.choice());
        } catch (IOException e) {
            log.log(Level.ERROR, "cannot check or replace the watchdog of the previous guard: " + e);
        }
        return device;
    }

    private static WatchdogSelector selector(Duration toolTime) {
        return WatchdogSelector.ofThisMachine(
                Objects.requireNonNullElse(System.getenv("WATCHDOG_MODULE"), ""), toolTime);
    }

    private Optional<WatchdogDevice> select(WatchdogSelector selector) throws IOException {
        return selector.select(path -> LinuxWatchdogDevice.arm(path, log));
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
