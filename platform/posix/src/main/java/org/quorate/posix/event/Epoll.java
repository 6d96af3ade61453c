package org.quorate.posix.event;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.MappedByteBuffer;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;
import org.quorate.posix.memory.NativeBuffers;

/**
 * Waits for file descriptors with epoll. An instance is confined to one thread; another thread can wake it only through
 * {@link EventFd#signal} on a registered eventfd. {@link #await} and the accessors for its result do not allocate.
 */
public final class Epoll implements AutoCloseable {
    /** Data can be read. */
    public static final int IN = 0x001;
    /** Data can be written. */
    public static final int OUT = 0x004;
    /**
     * An error is pending, which for a UDP socket means that its error queue is not empty. This condition is always
     * reported.
     */
    public static final int ERR = 0x008;
    /** The peer has disconnected. This condition is always reported. */
    public static final int HUP = 0x010;
    /** The peer has shut down its sending side. */
    public static final int RDHUP = 0x2000;

    private static final MethodHandle EPOLL_CREATE1 = Libc.function("epoll_create1", JAVA_INT, JAVA_INT);
    private static final MethodHandle EPOLL_CTL =
            Libc.function("epoll_ctl", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle EPOLL_WAIT =
            Libc.function("epoll_wait", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_INT);
    // Nanosecond timeouts need glibc 2.35 and Linux 5.11. Without them, timeouts are rounded up to milliseconds.
    private static final boolean HAS_PWAIT2;
    private static final MethodHandle EPOLL_PWAIT2;

    static {
        var found = Libc.optional("epoll_pwait2", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG);
        HAS_PWAIT2 = found.isPresent();
        EPOLL_PWAIT2 = found.orElse(EPOLL_WAIT);
    }

    private static final int CLOEXEC = 0x80000;
    private static final int CTL_ADD = 1;
    private static final int CTL_DEL = 2;
    private static final int CTL_MOD = 3;

    // The struct epoll_event is packed only on x86-64.
    private static final boolean PACKED = System.getProperty("os.arch").equals("amd64");
    private static final int EVENT_BYTES = PACKED ? 12 : 16;
    private static final int DATA_OFFSET = PACKED ? 4 : 8;

    private final Arena arena = Arena.ofShared();
    private final ErrnoCapture state = new ErrnoCapture(arena);
    private final MappedByteBuffer timespec;
    private final long timespecAddress;
    private final MemorySegment change = arena.allocate(EVENT_BYTES, 8);
    private final MappedByteBuffer events;
    private final long eventsAddress;
    private final int maxEvents;
    private final int fd;
    private boolean nanosecondTimeouts = HAS_PWAIT2;
    private int ready;

    /**
     * Creates an epoll set.
     *
     * @param maxEvents the maximum number of descriptors that one {@link #await} reports; the next call reports the
     *     rest
     */
    public Epoll(int maxEvents) throws PosixException {
        this.maxEvents = maxEvents;
        MemorySegment eventMemory = arena.allocate((long) EVENT_BYTES * maxEvents, 8);
        this.events = NativeBuffers.of(eventMemory);
        this.eventsAddress = eventMemory.address();
        MemorySegment timespecMemory = arena.allocate(16, 8);
        this.timespec = NativeBuffers.of(timespecMemory);
        this.timespecAddress = timespecMemory.address();
        try {
            this.fd = (int) EPOLL_CREATE1.invokeExact(state.segment(), CLOEXEC);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (fd < 0) {
            throw new PosixException("epoll_create1", state.errno());
        }
    }

    /**
     * Registers a descriptor.
     *
     * @param data the value that {@link #data} returns when the descriptor is ready
     */
    public void add(int descriptor, int interest, long data) throws PosixException {
        control("epoll_ctl add", CTL_ADD, descriptor, interest, data);
    }

    public void modify(int descriptor, int interest, long data) throws PosixException {
        control("epoll_ctl modify", CTL_MOD, descriptor, interest, data);
    }

    /** Unregisters a descriptor. This must be done before the descriptor is closed. */
    public void remove(int descriptor) throws PosixException {
        control("epoll_ctl remove", CTL_DEL, descriptor, 0, 0);
    }

    /**
     * Waits until a descriptor is ready or the timeout expires.
     *
     * @param timeoutNanos the timeout; 0 polls, and a negative value waits indefinitely
     * @return the number of ready descriptors, or 0 after the timeout or an interrupting signal
     */
    public int await(long timeoutNanos) throws PosixException {
        int result = nanosecondTimeouts && timeoutNanos != 0 ? waitNanos(timeoutNanos) : waitMillis(timeoutNanos);
        if (result < 0) {
            ready = 0;
            int errno = state.errno();
            if (errno == Errno.ENOSYS && nanosecondTimeouts) {
                nanosecondTimeouts = false;
                return await(timeoutNanos);
            }
            if (errno != Errno.EINTR) {
                throw new PosixException("epoll_wait", errno);
            }
            return 0;
        }
        ready = result;
        return result;
    }

    private int waitNanos(long timeoutNanos) {
        long timeout = 0;
        if (timeoutNanos > 0) {
            timespec.putLong(0, timeoutNanos / 1_000_000_000L);
            timespec.putLong(8, timeoutNanos % 1_000_000_000L);
            timeout = timespecAddress;
        }
        try {
            return (int) EPOLL_PWAIT2.invokeExact(state.segment(), fd, eventsAddress, maxEvents, timeout, 0L);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    private int waitMillis(long timeoutNanos) {
        int millis = timeoutNanos < 0 ? -1 : (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(timeoutNanos, 1_000_000L));
        try {
            return (int) EPOLL_WAIT.invokeExact(state.segment(), fd, eventsAddress, maxEvents, millis);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /**
     * Returns the value with which a ready descriptor was registered.
     *
     * @param index from 0 to one less than the result of {@link #await}
     */
    public long data(int index) {
        return events.getLong(checked(index) + DATA_OFFSET);
    }

    /** Returns the conditions of a ready descriptor, as a bit set of this class's constants. */
    public int conditions(int index) {
        return events.getInt(checked(index));
    }

    private int checked(int index) {
        if (index < 0 || index >= ready) {
            throw new IndexOutOfBoundsException(index);
        }
        return index * EVENT_BYTES;
    }

    private void control(String what, int operation, int descriptor, int interest, long data) throws PosixException {
        change.set(JAVA_INT_UNALIGNED, 0, interest);
        change.set(JAVA_LONG_UNALIGNED, DATA_OFFSET, data);
        int result;
        try {
            result = (int) EPOLL_CTL.invokeExact(state.segment(), fd, operation, descriptor, change);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (result != 0) {
            throw new PosixException(what, state.errno());
        }
    }

    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
        arena.close();
    }
}
