package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.libc.Libc;

/** Chooses the descriptors that survive {@link ProcessExec}. The JVM opens its own files and sockets without close-on-exec. */
public final class InheritedDescriptors {
    private static final MethodHandle FCNTL = Libc.variadic("fcntl", 2, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final int F_SETFD = 2;
    private static final int FD_CLOEXEC = 1;
    private static final int STANDARD_STREAMS = 3;

    private InheritedDescriptors() {}

    /**
     * Lets only the standard streams and one other descriptor survive.
     *
     * @param kept the other descriptor, or -1 for none
     */
    public static void keepOnly(int kept) throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            for (Path entry : open.toList()) {
                int fd = Integer.parseInt(String.valueOf(entry.getFileName()));
                if (fd >= STANDARD_STREAMS) {
                    setFlags(fd, fd == kept ? 0 : FD_CLOEXEC);
                }
            }
        }
    }

    private static void setFlags(int fd, int flags) throws PosixException {
        int errno = Syscall.errno((state, _) -> (int) FCNTL.invokeExact(state, fd, F_SETFD, flags));
        // Another thread may have closed the descriptor meanwhile.
        if (errno != 0 && errno != Errno.EBADF) {
            throw new PosixException("fcntl", errno);
        }
    }
}
