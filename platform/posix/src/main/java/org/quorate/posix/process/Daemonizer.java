package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.Libc;

/**
 * Provides the steps by which a process becomes a daemon, except fork. A JVM cannot fork, so going into the background
 * means starting a new process.
 */
public final class Daemonizer {
    private static final MethodHandle SETSID = Libc.function("setsid", JAVA_INT);
    private static final MethodHandle UMASK = Libc.function("umask", JAVA_INT, JAVA_INT);
    private static final MethodHandle OPEN = Libc.variadic("open", 2, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle DUP2 = Libc.function("dup2", JAVA_INT, JAVA_INT, JAVA_INT);

    private static final int O_RDWR_CLOEXEC = 2 | 0x80000;
    private static final int STANDARD_DESCRIPTORS = 3;
    private static final int STANDARD_OUTPUT = 1;

    private Daemonizer() {}

    /** Starts a new session, which detaches from the terminal. It fails with EPERM for a process group leader. */
    public static void start() throws PosixException {
        Syscall.check("setsid", (state, _) -> (int) SETSID.invokeExact(state));
    }

    /**
     * Sets the file mode creation mask.
     *
     * @return the previous mask
     */
    public static int umask(int mask) {
        return Syscall.result((state, _) -> (int) UMASK.invokeExact(state, mask));
    }

    /** Connects standard input, output and error to /dev/null. */
    public static void redirectStandardStreams() throws PosixException {
        int fd = Syscall.check("open /dev/null", (state, arena) ->
                (int) OPEN.invokeExact(state, arena.allocateFrom("/dev/null"), O_RDWR_CLOEXEC));
        try {
            for (int standard = 0; standard < STANDARD_DESCRIPTORS; standard++) {
                duplicate(fd, standard);
            }
        } finally {
            DescriptorSyscalls.close(fd);
        }
    }

    /**
     * Makes an open descriptor the standard output.
     *
     * @param fd the descriptor, which this method closes
     */
    public static void standardOutput(int fd) throws PosixException {
        duplicate(fd, STANDARD_OUTPUT);
        DescriptorSyscalls.close(fd);
    }

    private static void duplicate(int fd, int onto) throws PosixException {
        Syscall.check(
                "dup2 of descriptor " + fd + " onto " + onto, (state, _) -> (int) DUP2.invokeExact(state, fd, onto));
    }
}
