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
import org.quorate.posix.descriptor.Descriptor;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.EventFd;
import org.quorate.posix.event.Poll;
import org.quorate.posix.libc.CallState;
import org.quorate.posix.libc.Libc;

/**
 * Whoever opens a file, this process included, waits in the kernel until he is let in (fanotify(7), {@code FAN_OPEN_PERM}). When the
 * gate is closed, or its process ends however it ends, all are let in. Needs CAP_SYS_ADMIN.
 *
 * <p>One thread asks for {@link #next}; {@link #close} may be called by another.
 */
public final class OpenGate implements AutoCloseable {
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

    // struct fanotify_event_metadata
    private static final int EVENT = 24;
    private static final int EVENT_FD = 16;
    private static final int EVENT_PID = 20;

    private final int fd;
    private final EventFd end;

    private OpenGate(int fd, EventFd end) {
        this.fd = fd;
        this.end = end;
    }

    /**
     * Puts a gate before a file: whatever name it has or gets, not what takes its name later.
     *
     * @throws PosixException EPERM without the right to; EINVAL or ENOSYS if the kernel has none
     */
    public static OpenGate before(Path file) throws PosixException {
        CallState state = CallState.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            int fd = (int) INIT.invokeExact(state.segment(), CLASS_CONTENT_CLOEXEC_NONBLOCK, O_RDONLY_CLOEXEC);
            if (fd < 0) {
                throw new PosixException("fanotify_init", state.errno());
            }
            MemorySegment path = arena.allocateFrom(file.toString());
            if ((int) MARK.invokeExact(state.segment(), fd, MARK_ADD, OPEN_PERM, AT_FDCWD, path) != 0) {
                int errno = state.errno();
                Descriptor.close(fd);
                throw new PosixException("fanotify_mark " + file, errno);
            }
            return new OpenGate(fd, new EventFd());
        } catch (PosixException e) {
            throw e;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Somebody who waits. */
    public final class Visitor implements AutoCloseable {
        private final int descriptor;
        private final int process;

        private Visitor(int descriptor, int process) {
            this.descriptor = descriptor;
            this.process = process;
        }

        /** His process id; 0 if he is in another process name space. */
        public int process() {
            return process;
        }

        /** Lets him in. */
        public void admit() {
            CallState state = CallState.ofThread();
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment response = arena.allocate(8, 8);
                response.set(JAVA_INT, 0, descriptor);
                response.set(JAVA_INT, 4, ALLOW);
                // It fails only for somebody who has given up meanwhile.
                long ignored = (long) WRITE.invokeExact(state.segment(), fd, response, 8L);
            } catch (Throwable thrown) {
                throw Libc.unexpected(thrown);
            }
        }

        /**
         * Gives back the descriptor of the file that came with him, after {@link #admit}. As with every descriptor of a file, closing it takes
         * all POSIX locks that this process has on that file: let it be a moment without.
         */
        @Override
        public void close() {
            Descriptor.close(descriptor);
        }
    }

    /** The next who wants to open the file; null when the gate is to be closed. */
    public @Nullable Visitor next() throws PosixException {
        CallState state = CallState.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment event = arena.allocate(EVENT, 8);
            while (end.drain() == 0) {
                long length = (long) READ.invokeExact(state.segment(), fd, event, (long) EVENT);
                if (length == EVENT && event.get(JAVA_INT, EVENT_FD) >= 0) {
                    return new Visitor(event.get(JAVA_INT, EVENT_FD), event.get(JAVA_INT, EVENT_PID));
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

    /** Has {@link #next} return null. Any thread, before {@link #close}. */
    public void stop() {
        end.signal();
    }

    /** Lets all in who wait. */
    @Override
    public void close() {
        Descriptor.close(fd);
        end.close();
    }
}
