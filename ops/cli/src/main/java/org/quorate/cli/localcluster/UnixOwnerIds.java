package org.quorate.cli.localcluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Looks up the user and group ids of this process and of files. An unknown id is -1. */
final class UnixOwnerIds {
    /**
     * This process's directory in /proc. {@code /proc/self} cannot be used, because it is a symbolic link that root
     * owns.
     */
    private static final Path PROCESS =
            Path.of("/proc", Long.toString(ProcessHandle.current().pid()));

    private UnixOwnerIds() {}

    static long user() {
        return userOf(PROCESS);
    }

    static long group() {
        return attribute(PROCESS, "unix:gid");
    }

    static long userOf(Path file) {
        return attribute(file, "unix:uid");
    }

    private static long attribute(Path file, String name) {
        try {
            return ((Number) Files.getAttribute(file, name, LinkOption.NOFOLLOW_LINKS)).longValue();
        } catch (IOException | UnsupportedOperationException unknown) {
            return -1;
        }
    }
}
