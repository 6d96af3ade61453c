package org.quorate.posix.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import org.quorate.posix.Syscall;
import org.quorate.posix.libc.Libc;

/** Unmounts file systems. */
public final class Unmounter {
    private static final MethodHandle UMOUNT2 = Libc.function("umount2", JAVA_INT, ADDRESS, JAVA_INT);
    private static final int MNT_FORCE = 1;
    private static final int MNT_DETACH = 2;

    private Unmounter() {}

    /**
     * Unmounts and aborts the pending requests, as needed for a file system whose process has crashed. Returns 0 or the
     * error number, which is EINVAL if nothing is mounted.
     */
    public static int force(Path directory) {
        return unmount(directory, MNT_FORCE);
    }

    /**
     * Unmounts lazily: the file system is detached now and released when it is no longer in use. Returns 0 or the error
     * number.
     */
    public static int detach(Path directory) {
        return unmount(directory, MNT_DETACH);
    }

    private static int unmount(Path directory, int flags) {
        return Syscall.errno(
                (state, arena) -> (int) UMOUNT2.invokeExact(state, arena.allocateFrom(directory.toString()), flags));
    }
}
