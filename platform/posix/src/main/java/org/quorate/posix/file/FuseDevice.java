package org.quorate.posix.file;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.function.FunctionPointers;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;
import org.quorate.posix.memory.NativeBuffers;

/**
 * The connection to the kernel for a FUSE mount (fuse(4)). One thread reads the requests, and any thread may write
 * replies and notifications.
 */
public final class FuseDevice implements AutoCloseable {
    private static final MethodHandle READ = Libc.function("read", JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle WRITE = Libc.function("write", JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle FCNTL = Libc.variadic("fcntl", 2, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle GETPAGESIZE = Libc.function("getpagesize", JAVA_INT);
    private static final int F_SETFL = 4;
    private static final int O_NONBLOCK = 0x800;
    private static final int CLOSE_SECONDS = 2;

    /** The native memory for one thread's calls. A call keeps it alive through the segment for errno. */
    private record CallMemory(MappedByteBuffer bytes, long address, ErrnoCapture state) {
        static CallMemory allocate(int size) {
            Arena arena = Arena.ofAuto();
            MemorySegment segment = arena.allocate(size);
            return new CallMemory(NativeBuffers.of(segment), segment.address(), new ErrnoCapture(arena));
        }
    }

    private final int fd;
    private final CallMemory incoming;
    private final ThreadLocal<CallMemory> outgoing;

    /** The lock that writers hold, so that none writes to a descriptor number that has been closed and reused. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    private volatile boolean closed;

    private FuseDevice(int fd, int mostBytes) {
        this.fd = fd;
        this.incoming = CallMemory.allocate(mostBytes);
        this.outgoing = ThreadLocal.withInitial(() -> CallMemory.allocate(mostBytes));
    }

    /**
     * Mounts the file system with libfuse 3.3 or later, which also supports unprivileged users.
     *
     * @param options the options, as for {@code mount -o}
     * @param mostBytes the maximum size of a message in either direction
     */
    public static FuseDevice mount(Path library, Path directory, String options, int mostBytes) throws IOException {
        MemorySegment function;
        try {
            function = SymbolLookup.libraryLookup(library, Arena.global())
                    .find("fuse_open_channel")
                    .orElseThrow(() -> new IOException(library + " is older than libfuse 3.3"));
        } catch (IllegalArgumentException unusable) {
            throw new IOException(library + " cannot be loaded", unusable);
        }
        MethodHandle open =
                FunctionPointers.caller(MethodType.methodType(int.class, MemorySegment.class, MemorySegment.class));
        ErrnoCapture state = ErrnoCapture.ofThread();
        int fd;
        int result;
        try (Arena arena = Arena.ofConfined()) {
            fd = (int)
                    open.invokeExact(function, arena.allocateFrom(directory.toString()), arena.allocateFrom(options));
            result = fd < 0 ? 0 : (int) FCNTL.invokeExact(state.segment(), fd, F_SETFL, O_NONBLOCK);
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (fd < 0) {
            throw new IOException("libfuse could not mount the file system; it printed the reason on standard error");
        }
        if (result < 0) {
            int errno = state.errno();
            DescriptorSyscalls.close(fd);
            throw new PosixException("fcntl", errno);
        }
        return new FuseDevice(fd, mostBytes);
    }

    /** Returns the page size, which is the unit in which the kernel limits requests. */
    public static int pageBytes() {
        return Syscall.result((state, _) -> (int) GETPAGESIZE.invokeExact(state));
    }

    /** Returns the descriptor, which is readable when a request is waiting or the file system has been unmounted. */
    public int fd() {
        return fd;
    }

    /**
     * Returns the next request, or {@code null} if none is waiting.
     *
     * @throws PosixException with ENODEV if the file system has been unmounted
     */
    public byte @Nullable [] read() throws PosixException {
        long length;
        try {
            length = (long)
                    READ.invokeExact(incoming.state.segment(), fd, incoming.address, (long) incoming.bytes.capacity());
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        if (length >= 0) {
            byte[] request = new byte[(int) length];
            incoming.bytes.get(0, request);
            return request;
        }
        int errno = incoming.state.errno();
        // ENOENT means that the caller has withdrawn the request.
        if (errno == Errno.EAGAIN || errno == Errno.EINTR || errno == Errno.ENOENT) {
            return null;
        }
        throw new PosixException("read of /dev/fuse", errno);
    }

    /**
     * Writes a reply or a notification. Returns 0 or the error number: ENOENT if the kernel does not know the request
     * or the inode, and ENODEV if the file system has been unmounted.
     */
    public int write(byte[] message) {
        CallMemory memory = outgoing.get();
        memory.bytes.put(0, message);
        ErrnoCapture state = memory.state;
        use.readLock().lock();
        try {
            if (closed) {
                return Errno.ENODEV;
            }
            return (long) WRITE.invokeExact(state.segment(), fd, memory.address, (long) message.length) < 0
                    ? state.errno()
                    : 0;
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        } finally {
            use.readLock().unlock();
        }
    }

    /**
     * Closes the device, which fails all calls on the mount. No thread may read afterwards. If a writer hangs, the
     * descriptor stays open.
     */
    @Override
    public void close() {
        boolean wasOpen = !closed;
        closed = true;
        try {
            if (wasOpen && use.writeLock().tryLock(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                try {
                    DescriptorSyscalls.close(fd);
                } finally {
                    use.writeLock().unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
