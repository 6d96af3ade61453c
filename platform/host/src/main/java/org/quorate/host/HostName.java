package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The name of this machine as the kernel has it now. No name service is queried. */
public final class HostName {
    private static final Path FILE = Path.of("/proc/sys/kernel/hostname");

    private HostName() {}

    /**
     * Returns the name as {@code hostname} prints it, which may include a domain.
     *
     * @throws IOException if {@code /proc} cannot be read
     */
    public static String full() throws IOException {
        return Files.readString(FILE, UTF_8).strip();
    }

    /**
     * Returns the name up to its first dot, which Proxmox VE uses as the node name.
     *
     * @throws IOException if {@code /proc} cannot be read
     */
    public static String shortName() throws IOException {
        return withoutDomain(full());
    }

    /** Returns a host name up to its first dot. */
    public static String withoutDomain(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }
}
