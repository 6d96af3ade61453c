package org.quorate.posix.net;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.libc.Libc;

/** Identifies a socket of any process. The tables in /proc/net cannot do that, because they omit unbound and disconnected sockets. */
public final class SocketProtocol {
    private static final MethodHandle GETXATTR =
            Libc.function("getxattr", JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG);
    private static final long MAX_NAME_BYTES = 32;

    private SocketProtocol() {}

    /**
     * Returns the kernel's name for the protocol, such as {@code TCPv6} or {@code UNIX-STREAM}.
     *
     * @param descriptor an entry of /proc/PID/fd
     */
    public static String of(Path descriptor) throws PosixException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocate(MAX_NAME_BYTES + 1);
            MemorySegment path = arena.allocateFrom(descriptor.toString());
            MemorySegment attribute = arena.allocateFrom("system.sockprotoname");
            Syscall.check("read the protocol of " + descriptor, (state, _) ->
                    (int) (long) GETXATTR.invokeExact(state, path, attribute, name, MAX_NAME_BYTES));
            return name.getString(0);
        }
    }
}
