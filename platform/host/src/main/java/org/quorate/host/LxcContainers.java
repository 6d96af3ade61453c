package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.posix.local.UnixListeners;
import org.quorate.posix.process.UnixAccounts;

/** Finds the containers that run on this machine by the command sockets of their monitors (spec 75 §11.2). */
public final class LxcContainers {
    private static final Pattern COMMAND_SOCKET = Pattern.compile("\0/var/lib/lxc/(\\d+)/command\0*");

    private LxcContainers() {}

    /**
     * Returns the ids of the running containers. Any user can bind an abstract name, so only a socket of this process's own user counts.
     * Otherwise a local user could make HA report a dead container as running, or make the guard reset the node for it.
     */
    public static Set<String> running() throws IOException {
        Set<String> ids = new TreeSet<>();
        // A machine without containers does not need the kernel module that reports the owners.
        if (Files.readString(Path.of("/proc/net/unix"), ISO_8859_1).contains("@/var/lib/lxc/")) {
            for (UnixListeners.Listener listener : UnixListeners.list()) {
                Matcher name = COMMAND_SOCKET.matcher(listener.name());
                if (name.matches() && listener.uid() == UnixAccounts.effectiveUser()) {
                    ids.add(name.group(1));
                }
            }
        }
        return ids;
    }
}
