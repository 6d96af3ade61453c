package org.quorate.ha.daemons.mux;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.base.log.Level;
import org.quorate.ha.HaTimes;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.ha.watchdog.WatchdogClientTable;
import org.quorate.host.WatchdogAvailability;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.WatchdogFile;

/** A watchdog device of the machine, with the timeout on which the safety of fencing rests. */
final class LinuxWatchdogDevice implements WatchdogDevice {
    private static final int TIMEOUT_SECONDS = (int) (HaTimes.DEVICE_TIMEOUT / 1000);

    /** With less, feeding once a second leaves no margin for a busy machine. */
    private static final int MIN_TIMEOUT_SECONDS = 5;

    /** The timeout of the shortest failover time. */
    private static final int MIN_LEASE_TIMEOUT_SECONDS = 2;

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
     * Arms the device.
     *
     * @throws IOException if the device is not suitable; it is then not left armed
     */
    static WatchdogDevice arm(Path device, WatchdogClientTable.Listener log) throws IOException {
        WatchdogFile file;
        try {
            file = WatchdogFile.open(device);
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
            WatchdogTimeouts timeouts = new WatchdogTimeouts(least, most, setTimeout(file));
            // ipmi_watchdog starts its timer with the first feed, and reports the BMC's errors from the second on.
            file.keepAlive();
            file.keepAlive();
            return new LinuxWatchdogDevice(file, timeouts);
        } catch (IOException unsuitable) {
            // Opening the device has armed it. The guard goes on with another one, and this one would reset a healthy
            // node.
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

    private static int setTimeout(WatchdogFile file) throws IOException {
        int taken;
        try {
            file.setTimeoutSeconds(TIMEOUT_SECONDS);
            taken = file.timeoutSeconds();
        } catch (PosixException e) {
            throw new IOException("watchdog set timeout: " + e.errnoText(), e);
        }
        // A driver may round the timeout up. The node would then still run its services when the master takes them
        // over.
        if (taken < MIN_TIMEOUT_SECONDS || taken > TIMEOUT_SECONDS) {
            throw new IOException("watchdog set timeout: the device has taken " + taken + " s, but fencing needs "
                    + MIN_TIMEOUT_SECONDS + " to " + TIMEOUT_SECONDS + " s");
        }
        return taken;
    }

    private static void checkDriver(WatchdogFile file, WatchdogClientTable.Listener log) throws IOException {
        WatchdogFile.Driver driver;
        try {
            driver = file.driver();
        } catch (PosixException e) {
            throw new IOException("read watchdog info: " + e.errnoText(), e);
        }
        log.log(Level.INFO, "Watchdog driver '%s', version %x".formatted(driver.identity(), driver.firmwareVersion()));
        if (driver.isAlarmOnly()) {
            throw new IOException("the device only raises an alarm, and resets nothing");
        }
        if (!driver.hasMagicClose()) {
            throw new IOException("the driver has no magic close, so a crash of watchdog-mux would stop the watchdog"
                    + " instead of resetting the node");
        }
    }

    @Override
    public WatchdogTimeouts timeouts() {
        return timeouts;
    }

    @Override
    public boolean exists() {
        return true;
    }

    @Override
    public void feed(int timeoutSeconds) throws PosixException {
        if (timeoutSeconds == timeouts.present()) {
            file.keepAlive();
            return;
        }
        // Linux restarts the timer with each new timeout. If a call fails, the device may have either timeout, and the
        // guard must assume the longer one to stop feeding in time.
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
