package org.quorate.posix.memory;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/**
 * An anonymous in-memory file (memfd). It has no name in any directory, so no other process can change it, and nothing
 * is left behind however the process exits. A library can be loaded from it even if no directory permits that.
 */
public final class MemoryFile implements AutoCloseable {
    private static final MethodHandle CREATE = Libc.function("memfd_create", JAVA_INT, ADDRESS, JAVA_INT);

    private static final int CLOSE_ON_EXEC = 1;
    /**
     * Marks the file as not executable, which a system may require (vm.memfd_noexec). Kernels before 6.3 do not know
     * this flag.
     */
    private static final int NO_PROGRAM = 8;

    private final int fd;

    private MemoryFile(int fd) {
        this.fd = fd;
    }

    /**
     * Creates a file with the given content.
     *
     * @param name the name that appears in {@code /proc/PID/maps}
     */
    public static MemoryFile of(String name, byte[] content) throws IOException {
        int fd = create(name, CLOSE_ON_EXEC | NO_PROGRAM);
        if (fd == -Errno.EINVAL) {
            fd = create(name, CLOSE_ON_EXEC);
        }
        if (fd < 0) {
            throw new PosixException("memfd_create", -fd);
        }
        MemoryFile file = new MemoryFile(fd);
        try {
            Files.write(file.path(), content);
            return file;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private static int create(String name, int flags) {
        ErrnoCapture state = ErrnoCapture.ofThread();
        try (Arena arena = Arena.ofConfined()) {
            int fd = (int) CREATE.invokeExact(state.segment(), arena.allocateFrom(name), flags);
            return fd >= 0 ? fd : -state.errno();
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
    }

    /** Returns the path by which this process can open the file until it is closed. */
    public Path path() {
        return Path.of("/proc/self/fd", Integer.toString(fd));
    }

    /** Closes the file. Existing mappings and loaded libraries stay valid. */
    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
    }
}
