package org.quorate.posix.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.EventFd;
import org.quorate.posix.event.Poll;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/**
 * Blocks every process that opens a file, including this one, in the kernel until it is admitted (fanotify(7),
 * {@code FAN_OPEN_PERM}). When this object is closed, or its process exits for any reason, all waiting processes are
 * admitted. It needs CAP_SYS_ADMIN.
 *
 * <p>One thread calls {@link #next}; another thread may call {@link #close}.
 */
public final class FileOpenInterceptor implements AutoCloseable {
    private static final MethodHandle INIT = Libc.function("fanotify_init", JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle MARK =
            Libc.function("fanotify_mark", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT, ADDRESS);
    private static final MethodHandle READ = Libc.function("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle WRITE = Libc.function("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private static final int CLASS_CONTENT_CLOEXEC_NONBLOCK = 0x4 | 0x1 | 0x2;
    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final int MARK_ADD = 1;
    private static final long OPEN_PERM = 0x10000;
    private static final int AT_FDCWD = -100;
    private static final int ALLOW = 1;

    // These are the size and the offsets of struct fanotify_event_metadata.
    private static final int EVENT = 24;
    private static final int EVENT_FD = 16;
    private static final int EVENT_PID = 20;

    private final int fd;
    private final EventFd end;

    private FileOpenInterceptor(int fd, EventFd end) {
        this.fd = fd;
        this.end = end;
    }

    /**
     * Starts intercepting opens of a file. This follows the inode under any name, and does not apply to a file that
     * later takes its name.
     *
     * @throws PosixException with EPERM without the capability, or with EINVAL or ENOSYS if the kernel lacks support
     */
    public static FileOpenInterceptor before(Path file) throws PosixException {
        int fd = Syscall.check("fanotify_init", (state, _) ->
                (int) INIT.invokeExact(state, CLASS_CONTENT_CLOEXEC_NONBLOCK, O_RDONLY_CLOEXEC));
        int errno = Syscall.errno((state, arena) ->
                (int) MARK.invokeExact(state, fd, MARK_ADD, OPEN_PERM, AT_FDCWD, arena.allocateFrom(file.toString())));
        if (errno != 0) {
            DescriptorSyscalls.close(fd);
            throw new PosixException("fanotify_mark " + file, errno);
        }
        return new FileOpenInterceptor(fd, new EventFd());
    }

    /** A process that is blocked in opening the file. */
    public final class PendingOpen implements AutoCloseable {
        private final int descriptor;
        private final int process;

        private PendingOpen(int descriptor, int process) {
            this.descriptor = descriptor;
            this.process = process;
        }

        /** Returns the process ID, or 0 if the process is in another PID namespace. */
        public int process() {
            return process;
        }

        /** Allows the open to proceed. */
        public void admit() {
            ErrnoCapture state = ErrnoCapture.ofThread();
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment response = arena.allocate(8, 8);
                response.set(JAVA_INT, 0, descriptor);
                response.set(JAVA_INT, 4, ALLOW);
                // The write fails only if the process has stopped waiting in the meantime.
                long ignored = (long) WRITE.invokeExact(state.segment(), fd, response, 8L);
            } catch (Throwable thrown) {
                throw Libc.unexpected(thrown);
            }
        }

        /**
         * Closes the descriptor of the file that came with the event, after {@link #admit}. Like closing any descriptor
         * of a file, this releases all POSIX locks that this process holds on that file, so call it only while there
         * are none.
         */
        @Override
        public void close() {
            DescriptorSyscalls.close(descriptor);
        }
    }

    /** Waits for the next process that opens the file. Returns {@code null} after {@link #stop}. */
    public @Nullable PendingOpen next() throws PosixException {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment event = arena.allocate(EVENT, 8);
            while (end.drain() == 0) {
                long length = (long) READ.invokeExact(state.segment(), fd, event, (long) EVENT);
                if (length == EVENT && event.get(JAVA_INT, EVENT_FD) >= 0) {
                    return new PendingOpen(event.get(JAVA_INT, EVENT_FD), event.get(JAVA_INT, EVENT_PID));
                }
                if (length < 0 && state.errno() != Errno.EAGAIN && state.errno() != Errno.EINTR) {
                    throw new PosixException("read from fanotify", state.errno());
                }
                if (length < 0) {
                    long _ = Poll.await(fd, Epoll.IN, end.fd(), Epoll.IN, -1);
                }
            }
            return null;
        } catch (PosixException e) {
            throw e;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Makes {@link #next} return {@code null}. Any thread may call this before {@link #close}. */
    public void stop() {
        end.signal();
    }

    /** Stops intercepting, which admits all waiting processes. */
    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
        end.close();
    }
}
