package org.quorate.posix.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.event.Poll;
import org.quorate.posix.libc.Libc;

/** Notices mounts and unmounts in this process's namespace without reading the table; see proc_pid_mounts(5). It is not thread-safe. */
public final class MountTableWatch implements AutoCloseable {
    private static final MethodHandle OPEN = Libc.variadic("open", 2, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
    private static final String TABLE = "/proc/self/mounts";
    private static final int O_CLOEXEC = 0x80000;
    private static final int POLLPRI = 2;

    private int fd = -1;
    private boolean isClosed;

    /** Creates a watch that starts with the first call of {@link #mayHaveChanged}. */
    public MountTableWatch() {}

    /** Returns false if the table is known to be the same as at the last call. */
    public boolean mayHaveChanged() throws PosixException {
        if (fd >= 0) {
            return Poll.await(fd, POLLPRI, 0) != 0;
        }
        if (!isClosed) {
            open();
        }
        return true;
    }

    private void open() throws PosixException {
        fd = Syscall.check("open " + TABLE, (state, arena) ->
                (int) OPEN.invokeExact(state, arena.allocateFrom(TABLE), O_CLOEXEC, 0));
    }

    @Override
    public void close() {
        if (fd >= 0) {
            DescriptorSyscalls.close(fd);
        }
        fd = -1;
        isClosed = true;
    }
}
