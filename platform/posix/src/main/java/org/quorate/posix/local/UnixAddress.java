package org.quorate.posix.local;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The address of a Unix socket: a path, or an abstract name, which belongs to the network namespace.
 *
 * <p>The length is part of an abstract name. libqb pads its names to the size of the structure; systemd does not.
 */
public final class UnixAddress {
    private static final short AF_UNIX = 1;
    private static final int PATH_OFFSET = 2;
    private static final int PATH_BYTES = 108;

    private final byte[] path;
    private final String text;

    private UnixAddress(byte[] path, String text) {
        if (path.length > PATH_BYTES) {
            throw new IllegalArgumentException("the socket address is longer than " + PATH_BYTES + " bytes: " + text);
        }
        this.path = path;
        this.text = text;
    }

    /**
     * Returns the address of a socket file.
     *
     * @throws IllegalArgumentException if the path is longer than 108 bytes
     */
    public static UnixAddress ofPath(String path) {
        return new UnixAddress(path.getBytes(StandardCharsets.UTF_8), path);
    }

    /** Returns an abstract address without padding. */
    public static UnixAddress ofAbstract(String name) {
        return new UnixAddress(("\0" + name).getBytes(StandardCharsets.UTF_8), "@" + name);
    }

    /** Returns an abstract address that is padded with NUL to 108 bytes, as libqb does (spec 40 §2.1). */
    public static UnixAddress ofPaddedAbstract(String name) {
        UnixAddress plain = ofAbstract(name);
        return new UnixAddress(Arrays.copyOf(plain.path, PATH_BYTES), plain.text);
    }

    MemorySegment sockaddr(Arena arena) {
        MemorySegment memory = arena.allocate(PATH_OFFSET + PATH_BYTES + 1, 8);
        memory.set(ValueLayout.JAVA_SHORT, 0, AF_UNIX);
        MemorySegment.copy(path, 0, memory, ValueLayout.JAVA_BYTE, PATH_OFFSET, path.length);
        return memory;
    }

    int sockaddrLength() {
        return PATH_OFFSET + path.length;
    }

    @Override
    public String toString() {
        return text;
    }
}
