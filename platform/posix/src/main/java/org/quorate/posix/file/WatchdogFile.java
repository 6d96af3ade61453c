package org.quorate.posix.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/**
 * An open watchdog device of Linux. Opening it starts the timer, and only {@link #disarmAndClose} stops it. One thread
 * uses it at a time.
 */
public final class WatchdogFile {
    private static final MethodHandle OPEN = Libc.variadic("open", 2, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
    private static final MethodHandle IOCTL = Libc.variadic("ioctl", 2, JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS);
    private static final MethodHandle WRITE = Libc.function("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private static final int O_WRONLY = 1;
    private static final int O_CLOEXEC = 0x80000;
    private static final long WDIOC_GETSUPPORT = 0x80285700L;
    private static final long WDIOC_KEEPALIVE = 0x80045705L;
    private static final long WDIOC_SETTIMEOUT = 0xC0045706L;
    private static final long WDIOC_GETTIMEOUT = 0x80045707L;
    private static final int WDIOF_MAGICCLOSE = 0x100;
    private static final int WDIOF_ALARMONLY = 0x400;
    private static final int INFO_BYTES = 40;
    private static final int IDENTITY_OFFSET = 8;

    /**
     * What a driver says about itself.
     *
     * @param options the flags {@code WDIOF_*}
     */
    public record Driver(String identity, int firmwareVersion, int options) {
        /**
         * Returns whether the timer keeps running when the device is closed without the character {@code V}. The driver ipmi_watchdog
         * does that without announcing it.
         */
        public boolean hasMagicClose() {
            return (options & WDIOF_MAGICCLOSE) != 0 || identity.equals("IPMI");
        }

        /** Returns whether an expiry only raises an alarm, and resets nothing. */
        public boolean isAlarmOnly() {
            return (options & WDIOF_ALARMONLY) != 0;
        }
    }

    private final int fd;

    /** The argument of each call. Its last byte stays 0, and ends an identity that fills its field. */
    private final MemorySegment argument = Arena.ofAuto().allocate(INFO_BYTES + 1, 4);

    private WatchdogFile(int fd) {
        this.fd = fd;
    }

    /**
     * Opens the device, which arms it.
     *
     * @throws PosixException with EBUSY if another process has it open
     */
    public static WatchdogFile open(Path device) throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        int fd;
        try (Arena arena = Arena.ofConfined()) {
            fd = (int)
                    OPEN.invokeExact(state.segment(), arena.allocateFrom(device.toString()), O_WRONLY | O_CLOEXEC, 0);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (fd < 0) {
            throw new PosixException("open " + device, state.errno());
        }
        return new WatchdogFile(fd);
    }

    /** Returns the device that the previous program of this process had open. Unlike opening it, this does not restart the timer. */
    public static WatchdogFile inherit(int fd) {
        return new WatchdogFile(fd);
    }

    public int fd() {
        return fd;
    }

    public Driver driver() throws PosixException {
        control("WDIOC_GETSUPPORT", WDIOC_GETSUPPORT);
        return new Driver(argument.getString(IDENTITY_OFFSET), argument.get(JAVA_INT, 4), argument.get(JAVA_INT, 0));
    }

    /** Asks for a timeout. The driver may round it; see {@link #timeoutSeconds}. */
    public void setTimeoutSeconds(int seconds) throws PosixException {
        argument.set(JAVA_INT, 0, seconds);
        control("WDIOC_SETTIMEOUT", WDIOC_SETTIMEOUT);
    }

    /** Returns the timeout that the driver has really taken. */
    public int timeoutSeconds() throws PosixException {
        argument.set(JAVA_INT, 0, 0);
        control("WDIOC_GETTIMEOUT", WDIOC_GETTIMEOUT);
        return argument.get(JAVA_INT, 0);
    }

    /** Restarts the timer. */
    public void keepAlive() throws PosixException {
        control("WDIOC_KEEPALIVE", WDIOC_KEEPALIVE);
    }

    /** Stops the timer and closes the device. If this throws, the device is closed and the timer still runs. */
    public void disarmAndClose() throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        argument.setString(0, "V");
        long written;
        try {
            written = (long) WRITE.invokeExact(state.segment(), fd, argument, 1L);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        int errno = state.errno();
        DescriptorSyscalls.close(fd);
        if (written < 0) {
            throw new PosixException("write to the watchdog", errno);
        }
    }

    private void control(String name, long request) throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        int result;
        try {
            result = (int) IOCTL.invokeExact(state.segment(), fd, request, argument);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (result < 0) {
            throw new PosixException(name, state.errno());
        }
    }
}
