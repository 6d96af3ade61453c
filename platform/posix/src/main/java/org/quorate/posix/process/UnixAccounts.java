package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.OptionalInt;
import org.quorate.posix.Syscall;
import org.quorate.posix.libc.ErrnoCapture;
import org.quorate.posix.libc.Libc;

/** Looks up users and groups by name in whichever database the system uses. */
public final class UnixAccounts {
    private static final MethodHandle GETPWNAM = Libc.function("getpwnam", ADDRESS, ADDRESS);
    private static final MethodHandle GETGRNAM = Libc.function("getgrnam", ADDRESS, ADDRESS);

    private static final MethodHandle GETEUID = Libc.function("geteuid", JAVA_INT);
    private static final MethodHandle GETEGID = Libc.function("getegid", JAVA_INT);

    /** The offset of the ID in struct passwd (name, password, uid, gid) and in struct group (name, password, gid). */
    private static final long ID_OFFSET = 16;

    private UnixAccounts() {}

    /**
     * Returns the user's UID, or an empty result if there is no such user. The lookup may read files or query the
     * network.
     */
    public static OptionalInt uidOf(String user) {
        return lookUp(GETPWNAM, user);
    }

    /** Returns the group's GID, or an empty result if there is no such group. */
    public static OptionalInt gidOf(String group) {
        return lookUp(GETGRNAM, group);
    }

    /** Returns the effective UID of this process. */
    public static int effectiveUser() {
        return own(GETEUID);
    }

    /** Returns the effective GID of this process. */
    public static int effectiveGroup() {
        return own(GETEGID);
    }

    private static int own(MethodHandle function) {
        return Syscall.result((state, _) -> (int) function.invokeExact(state));
    }

    // This is synchronized because the functions return static memory.
    private static synchronized OptionalInt lookUp(MethodHandle function, String name) {
        MemorySegment found;
        try (Arena arena = Arena.ofConfined()) {
            found = (MemorySegment) function.invokeExact(ErrnoCapture.ofThread().segment(), arena.allocateFrom(name));
        } catch (Throwable thrown) {
            throw Libc.unexpected(thrown);
        }
        return found.address() == 0
                ? OptionalInt.empty()
                : OptionalInt.of(found.reinterpret(ID_OFFSET + 4).get(JAVA_INT, ID_OFFSET));
    }
}
