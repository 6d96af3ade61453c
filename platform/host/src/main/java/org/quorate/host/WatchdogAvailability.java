package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds out whether watchdog-mux could guard this machine. It neither opens the device nor connects to
 * watchdog-mux, because both would arm the watchdog.
 */
public final class WatchdogAvailability {
    /** The watchdog device. */
    public static final Path DEVICE = Path.of("/dev/watchdog");

    /** The socket of watchdog-mux. */
    public static final Path SOCKET = Path.of("/run/watchdog-mux.sock");

    /** The directory that exists while watchdog-mux has clients. */
    public static final Path ACTIVE_MARKER = Path.of("/run/watchdog-mux.active");

    /** The file that may set {@code WATCHDOG_MODULE}. */
    public static final Path DEFAULTS = Path.of("/etc/default/pve-ha-manager");

    /** Says what to do if another program has opened the device. */
    public static final String BUSY =
            "another program uses it; set RuntimeWatchdogSec=0 in /etc/systemd/system.conf, and stop the services watchdog and sbd";

    private static final Pattern MODULE = Pattern.compile("^\\s*WATCHDOG_MODULE=[\"']?([^\"'\\s]*)", Pattern.MULTILINE);

    private static final Duration QUERY_TIME = Duration.ofSeconds(10);

    private final WatchdogInventory inventory;

    WatchdogAvailability(WatchdogInventory inventory) {
        this.inventory = inventory;
    }

    /** Returns why this machine has no usable watchdog and what the operator can do, or nothing if it has one. */
    public static Optional<String> problem() {
        return ofThisMachine().examine();
    }

    /** Returns the choice of the running guard. It has no device and no refusals if no guard has recorded one. */
    public static WatchdogChoice choice() throws IOException {
        return ofThisMachine().recordedChoice();
    }

    /** Returns whether a watchdog-mux listens on the socket with this absolute path. */
    public static boolean isServed(Path socket) throws IOException {
        return Files.exists(socket) && ofThisMachine().hasListener(socket);
    }

    private boolean hasListener(Path socket) throws IOException {
        return inventory.read("/proc/net/unix").lines().anyMatch(line -> line.endsWith(" " + socket));
    }

    private static WatchdogAvailability ofThisMachine() {
        return new WatchdogAvailability(new WatchdogInventory(Path.of("/"), new LinuxKernelModules(QUERY_TIME)));
    }

    private WatchdogChoice recordedChoice() throws IOException {
        return WatchdogChoice.parse(inventory.read(WatchdogChoice.FILE.toString()));
    }

    Optional<String> examine() {
        try {
            // Some faults show only to the guard, which has opened the device.
            WatchdogChoice recorded = recordedChoice();
            if (recorded.device().isEmpty() && !recorded.refusals().isEmpty()) {
                return Optional.of(String.join("; ", recorded.refusals()) + "; then restart watchdog-mux");
            }
            WatchdogSelector selector = new WatchdogSelector(inventory, namedModule());
            return hasListener(SOCKET) || selector.forecast()
                    ? Optional.empty()
                    : Optional.of(String.join("; ", selector.choice().refusals()));
        } catch (IOException e) {
            return Optional.of("cannot examine the watchdog: " + e.getMessage());
        }
    }

    private String namedModule() throws IOException {
        return MODULE.matcher(inventory.read(DEFAULTS.toString()))
                .results()
                .map(match -> match.group(1))
                .reduce("", (_, last) -> last);
    }
}
