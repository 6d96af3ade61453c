package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.posix.local.UnixListeners;
import org.quorate.posix.process.UnixAccounts;

/** Finds the containers that run on this machine by the command sockets of their monitors (spec 75 §11.2). */
public final class LxcContainers {
    private static final Pattern COMMAND_SOCKET = Pattern.compile("\0/var/lib/lxc/(\\d+)/command\0*");
    private static final Pattern IN_SOCKET_TABLE = Pattern.compile("(?m) @/var/lib/lxc/(\\d+)/command@*$");

    private LxcContainers() {}

    /**
     * Returns the ids of the running containers. Any user can bind an abstract name, so only a socket of this process's own user counts.
     * Otherwise a local user could make HA report a dead container as running, or make the guard reset the node for it.
     */
    public static Set<String> running() throws IOException {
        return running(Files.readString(Path.of("/proc/net/unix"), ISO_8859_1), UnixListeners::list);
    }

    @FunctionalInterface
    interface ListenerSource {
        List<UnixListeners.Listener> list() throws IOException;
    }

    static Set<String> running(String socketTable, ListenerSource listeners) {
        // A machine without containers need not load the kernel module that reports the owners.
        if (!socketTable.contains("@/var/lib/lxc/")) {
            return Set.of();
        }
        Stream<? extends MatchResult> sockets;
        try {
            sockets = listeners.list().stream()
                    .filter(listener -> listener.uid() == UnixAccounts.effectiveUser())
                    .map(listener -> COMMAND_SOCKET.matcher(listener.name()))
                    .filter(Matcher::matches);
        } catch (IOException ownersUnknown) {
            // A hardened kernel loads no more modules. Every socket then counts, as in Proxmox VE, which hides no
            // container.
            sockets = IN_SOCKET_TABLE.matcher(socketTable).results();
        }
        return sockets.map(name -> name.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }
}
