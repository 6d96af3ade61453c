package org.quorate.ha.daemons.mux;

import static org.quorate.host.WatchdogAvailability.DEVICE;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.quorate.base.log.Level;
import org.quorate.ha.HaTimes;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.ha.watchdog.WatchdogMultiplexer;
import org.quorate.host.Subprocess;
import org.quorate.host.WatchdogAvailability;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.WatchdogFile;

/** The machine's {@code /dev/watchdog}, with the timeout on which the safety of fencing rests. */
final class LinuxWatchdogDevice implements WatchdogDevice {
    private static final int TIMEOUT_SECONDS = (int) (HaTimes.DEVICE_TIMEOUT / 1000);

    /** With less, feeding once a second leaves no margin for a busy machine. */
    private static final int MIN_TIMEOUT_SECONDS = 5;

    /** The timeout of the shortest failover time. */
    private static final int MIN_LEASE_TIMEOUT_SECONDS = 2;

    private static final String OTHER_DRIVER =
            "; unload this driver so that softdog is used, or name another as WATCHDOG_MODULE in "
                    + WatchdogAvailability.DEFAULTS;

    private final WatchdogFile file;

    private WatchdogTimeouts timeouts;

    private LinuxWatchdogDevice(WatchdogFile file, WatchdogTimeouts timeouts) {
        this.file = file;
        this.timeouts = timeouts;
    }

    /** Takes over the device that the previous guard had open. */
    static WatchdogDevice inherit(int fd, WatchdogTimeouts timeouts) {
        return new LinuxWatchdogDevice(WatchdogFile.inherit(fd), timeouts);
    }

    /**
     * Loads a driver if there is no device, and arms the device.
     *
     * @throws IOException with advice for the operator, if there is no suitable device; it is then not left armed
     */
    static WatchdogDevice arm(WatchdogMultiplexer.Listener log) throws IOException {
        if (!Files.exists(DEVICE)) {
            loadDriver(log);
        }
        Optional<String> obstacle = WatchdogAvailability.reasonNotToOpen();
        if (obstacle.isPresent()) {
            throw new IOException("watchdog open: " + obstacle.get());
        }
        WatchdogFile file;
        try {
            file = WatchdogFile.open(DEVICE);
        } catch (PosixException e) {
            String advice = e.errno() == Errno.EBUSY ? "; " + WatchdogAvailability.BUSY : "";
            throw new IOException("watchdog open: " + e.errnoText() + advice, e);
        }
        try {
            int most = setTimeout(file);
            checkDriver(file, log);
            int least = most;
            while (least > MIN_LEASE_TIMEOUT_SECONDS && takes(file, least - 1)) {
                least--;
            }
            if (least != most) {
                log.log(Level.INFO, "the watchdog takes timeouts from " + least + " to " + most + " s");
            }
            return new LinuxWatchdogDevice(file, new WatchdogTimeouts(least, most, setTimeout(file)));
        } catch (IOException unsuitable) {
            file.disarmAndClose();
            throw unsuitable;
        }
    }

    private static boolean takes(WatchdogFile file, int seconds) {
        try {
            file.setTimeoutSeconds(seconds);
            return file.timeoutSeconds() == seconds;
        } catch (PosixException refused) {
            return false;
        }
    }

    private static void loadDriver(WatchdogMultiplexer.Listener log) throws IOException {
        String named = Objects.requireNonNullElse(System.getenv("WATCHDOG_MODULE"), "");
        String module = named.isEmpty() ? WatchdogAvailability.SOFTDOG : named;
        log.log(Level.INFO, "Loading watchdog module '" + module + "'");
        String errors;
        try {
            List<String> words = List.of("/sbin/modprobe", "--", module);
            errors = Subprocess.run(Subprocess.builder(words), new byte[0], Duration.ofSeconds(30))
                    .errors();
        } catch (IOException e) {
            errors = String.valueOf(e.getMessage());
        }
        if (!errors.isEmpty()) {
            log.log(Level.NOTICE, errors);
        }
        if (!Files.exists(DEVICE)) {
            throw new IOException("watchdog open: " + WatchdogAvailability.noDevice(module));
        }
    }

    private static int setTimeout(WatchdogFile file) throws IOException {
        int taken;
        try {
            file.setTimeoutSeconds(TIMEOUT_SECONDS);
            taken = file.timeoutSeconds();
        } catch (PosixException e) {
            throw new IOException("watchdog set timeout: " + e.errnoText() + OTHER_DRIVER, e);
        }
        if (taken < MIN_TIMEOUT_SECONDS || taken > TIMEOUT_SECONDS) {
            throw new IOException("watchdog set timeout: the device has taken " + taken + " s, but fencing needs "
                    + MIN_TIMEOUT_SECONDS + " to " + TIMEOUT_SECONDS + " s" + OTHER_DRIVER);
        }
        return taken;
    }

    private static void checkDriver(WatchdogFile file, WatchdogMultiplexer.Listener log) throws IOException {
        WatchdogFile.Driver driver;
        try {
            driver = file.driver();
        } catch (PosixException e) {
            throw new IOException("read watchdog info: " + e.errnoText() + OTHER_DRIVER, e);
        }
        log.log(Level.INFO, "Watchdog driver '%s', version %x".formatted(driver.identity(), driver.firmwareVersion()));
        if (!driver.hasMagicClose()) {
            throw new IOException("the driver has no magic close, so a crash of watchdog-mux would stop the watchdog"
                    + " instead of resetting the node" + OTHER_DRIVER);
        }
    }

    @Override
    public WatchdogTimeouts timeouts() {
        return timeouts;
    }

    @Override
    public void feed(int timeoutSeconds) throws PosixException {
        if (timeoutSeconds == timeouts.present()) {
            file.keepAlive();
            return;
        }
        // Linux restarts the timer with each new timeout.
        timeouts = timeouts.withPresent(Math.max(timeoutSeconds, timeouts.present()));
        file.setTimeoutSeconds(timeoutSeconds);
        timeouts = timeouts.withPresent(file.timeoutSeconds());
    }

    @Override
    public int descriptor() {
        return file.fd();
    }

    @Override
    public void disarm() throws PosixException {
        file.disarmAndClose();
    }
}
