package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds out whether the watchdog multiplexer could guard this machine. It neither opens the device nor connects to the
 * multiplexer, because both would arm the watchdog.
 */
public final class WatchdogAvailability {
    /** The watchdog device. */
    public static final Path DEVICE = Path.of("/dev/watchdog");

    /** The socket of the multiplexer. */
    public static final Path SOCKET = Path.of("/run/watchdog-mux.sock");

    /** The directory that exists while the multiplexer has clients. */
    public static final Path ACTIVE_MARKER = Path.of("/run/watchdog-mux.active");

    /** The file that may set {@code WATCHDOG_MODULE}. */
    public static final Path DEFAULTS = Path.of("/etc/default/pve-ha-manager");

    /** The kernel module that is loaded if there is no device and {@link #DEFAULTS} names no other. */
    public static final String SOFTDOG = "softdog";

    /** Says what to do if another program has opened the device. */
    public static final String BUSY = "another program uses " + DEVICE
            + "; set RuntimeWatchdogSec=0 in /etc/systemd/system.conf, and stop the services watchdog and sbd";

    private static final Pattern MODULE = Pattern.compile("^\\s*WATCHDOG_MODULE=[\"']?([^\"'\\s]*)", Pattern.MULTILINE);

    private final Path root;
    private final Predicate<String> isLoadable;

    WatchdogAvailability(Path root, Predicate<String> isLoadable) {
        this.root = root;
        this.isLoadable = isLoadable;
    }

    /** Returns why this machine has no usable watchdog and what the operator can do, or nothing if it has one. */
    public static Optional<String> problem() {
        return ofThisMachine().examine();
    }

    /** Returns why the existing device must not be opened, or nothing if sysfs shows no such reason. */
    public static Optional<String> reasonNotToOpen() throws IOException {
        return ofThisMachine().unstoppable();
    }

    /** Returns whether a multiplexer listens on the socket with this absolute path. */
    public static boolean isServed(Path socket) throws IOException {
        return Files.exists(socket) && ofThisMachine().hasListener(socket);
    }

    private boolean hasListener(Path socket) throws IOException {
        return read(Path.of("/proc/net/unix")).lines().anyMatch(line -> line.endsWith(" " + socket));
    }

    private static WatchdogAvailability ofThisMachine() {
        return new WatchdogAvailability(Path.of("/"), WatchdogAvailability::modprobeFinds);
    }

    Optional<String> examine() {
        try {
            if (hasListener(SOCKET)) {
                return Optional.empty();
            }
            if (!Files.exists(resolve(DEVICE))) {
                return missingDevice();
            }
            return attribute("state").equals("active") ? Optional.of(BUSY) : unstoppable();
        } catch (IOException e) {
            return Optional.of("cannot examine the watchdog: " + e.getMessage());
        }
    }

    private Optional<String> unstoppable() throws IOException {
        return attribute("nowayout").equals("1")
                ? Optional.of("the driver of " + DEVICE + " has the option nowayout, so each restart of watchdog-mux"
                        + " would reset the machine; load the driver with nowayout=0")
                : Optional.empty();
    }

    private Optional<String> missingDevice() throws IOException {
        if (Files.exists(resolve(Path.of("/run/systemd/container")))) {
            return Optional.of(DEVICE + " does not exist, and a container cannot load a watchdog driver;"
                    + " run HA on physical or virtual machines");
        }
        String module = MODULE.matcher(read(DEFAULTS))
                .results()
                .map(match -> match.group(1))
                .reduce((_, last) -> last)
                .filter(name -> !name.isEmpty())
                .orElse(SOFTDOG);
        return isLoadable.test(module) ? Optional.empty() : Optional.of(noDevice(module));
    }

    /** Says what to do if there is no device and the kernel module does not provide one. */
    public static String noDevice(String module) {
        return DEVICE + " does not exist, and the kernel module '" + module
                + "' does not provide it; install kmod and a"
                + " kernel that has this module, or set WATCHDOG_MODULE in " + DEFAULTS
                + " to the driver of the machine's watchdog";
    }

    /** Sysfs describes the kernel's devices, and so says nothing about a regular file in the device's place. */
    private String attribute(String name) throws IOException {
        return Files.isRegularFile(resolve(DEVICE))
                ? ""
                : read(Path.of("/sys/class/watchdog/watchdog0", name)).strip();
    }

    private String read(Path file) throws IOException {
        try {
            return Files.readString(resolve(file), ISO_8859_1);
        } catch (NoSuchFileException absent) {
            return "";
        }
    }

    private Path resolve(Path absolute) {
        return root.resolve(absolute.toString().substring(1));
    }

    private static boolean modprobeFinds(String module) {
        try {
            List<String> words = List.of("/sbin/modprobe", "--dry-run", "--quiet", "--", module);
            return Subprocess.run(Subprocess.builder(words), new byte[0], Duration.ofSeconds(10))
                            .status()
                    == 0;
        } catch (IOException noModprobe) {
            return false;
        }
    }
}
