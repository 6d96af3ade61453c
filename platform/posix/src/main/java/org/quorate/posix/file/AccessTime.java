package org.quorate.posix.file;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.libc.Libc;

/** A read from the page cache updates the file's access time once a day, and can then wait for the journal. */
public final class AccessTime {
    private static final MethodHandle FCNTL = Libc.variadic("fcntl", 2, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final int F_GETFL = 3;
    private static final int F_SETFL = 4;
    private static final int O_NOATIME = 0x40000;

    private AccessTime() {}

    /**
     * Stops these updates for a descriptor.
     *
     * @throws PosixException unless the process owns the file or has CAP_FOWNER
     */
    public static void disable(int descriptor) throws PosixException {
        Syscall.check("fcntl O_NOATIME", (state, _) -> {
            int flags = (int) FCNTL.invokeExact(state, descriptor, F_GETFL, 0);
            return flags < 0 ? flags : (int) FCNTL.invokeExact(state, descriptor, F_SETFL, flags | O_NOATIME);
        });
    }
}
