package org.quorate.posix.event;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/** A counter that wakes an {@link Epoll} from any thread. */
public final class EventFd implements AutoCloseable {
    private static final MethodHandle EVENTFD = Libc.function("eventfd", JAVA_INT, JAVA_INT, JAVA_INT);
    // These calls do not block and take a few hundred nanoseconds. Libc explains the use of critical calls.
    private static final MethodHandle EVENTFD_WRITE = Libc.quick("eventfd_write", JAVA_INT, JAVA_INT, JAVA_LONG);
    private static final MethodHandle EVENTFD_READ = Libc.quick("eventfd_read", JAVA_INT, JAVA_INT, ADDRESS);
    private static final int CLOEXEC_NONBLOCK = 0x80000 | 0x800;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment counter = arena.allocate(JAVA_LONG);
    private final int fd;

    public EventFd() throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try {
            this.fd = (int) EVENTFD.invokeExact(state.segment(), 0, CLOEXEC_NONBLOCK);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (fd < 0) {
            throw new PosixException("eventfd", state.errno());
        }
    }

    /** Returns the descriptor for {@link Epoll#add}. */
    public int fd() {
        return fd;
    }

    /** Adds 1 to the counter. Any thread may call this, and it never blocks. */
    public void signal() {
        // The only possible error is a full counter, which wakes the waiter too.
        try {
            int ignored =
                    (int) EVENTFD_WRITE.invokeExact(ErrnoCapture.ofThread().segment(), fd, 1L);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /**
     * Reads and resets the counter, and returns 0 if it has not been signaled. Only the owner's thread may call this.
     */
    public long drain() {
        try {
            int result = (int) EVENTFD_READ.invokeExact(ErrnoCapture.ofThread().segment(), fd, counter);
            return result == 0 ? counter.get(JAVA_LONG, 0) : 0;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Closes the descriptor. No thread may call {@link #signal} afterwards. */
    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
        arena.close();
    }
}
