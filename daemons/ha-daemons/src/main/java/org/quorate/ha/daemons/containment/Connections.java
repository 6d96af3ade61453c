package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.host.RawFileNames;
import org.quorate.host.Subprocess;

/** Aborts TCP connections. The kernel would go on sending what a killed process has written, as soon as the network is back. */
final class Connections {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Path TABLES = Path.of("/proc/net");
    private static final List<String> CONNECTED = List.of("state", "connected");

    /** The kernel limits the size of a filter. */
    private static final int TERMS_PER_CALL = 100;

    private Connections() {}

    /**
     * Aborts the connections of these cgroups, which must be frozen.
     *
     * @throws IOException if one with unsent data remains
     */
    static void abort(List<ControlGroup> groups) throws IOException {
        for (int from = 0; from < groups.size(); from += TERMS_PER_CALL) {
            abortMatching(CONNECTED, inAnyOf(groups.subList(from, Math.min(groups.size(), from + TERMS_PER_CALL))));
        }
    }

    /**
     * Aborts those connections of a service that it must not keep while it is paused, or all of them if there are many.
     *
     * @param sockets the inodes of its TCP sockets
     * @throws IOException if one remains
     */
    static void abortUnsafe(List<ControlGroup> groups, Set<String> sockets) throws IOException {
        List<TcpSocket> unsafe = TcpSocket.unsafeAmong(sockets, TABLES);
        if (unsafe.isEmpty()) {
            return;
        }
        List<String> filter = inAnyOf(groups);
        if (groups.size() + 2 * unsafe.size() <= TERMS_PER_CALL) {
            filter.add("and (");
            unsafe.forEach(each -> filter.addAll(
                    List.of("( sport = :" + each.port() + " and dport = :" + each.peerPort() + " )", "or")));
            filter.set(filter.size() - 1, ")");
        }
        List<String> _ = list(List.of("--kill"), CONNECTED, filter);
        if (!TcpSocket.unsafeAmong(sockets, TABLES).isEmpty()) {
            throw new IOException("the kernel does not abort one of its connections");
        }
    }

    private static List<String> inAnyOf(List<ControlGroup> groups) {
        List<String> filter = new ArrayList<>(List.of("("));
        groups.forEach(group -> filter.addAll(List.of("cgroup", escaped(group.directory()), "or")));
        filter.set(filter.size() - 1, ")");
        return filter;
    }

    /** ss splits a filter at whitespace, and takes a backslash for an escape. systemd writes a dash in a slice's name as {@code \x2d}. */
    private static String escaped(Path directory) {
        return "/" + RawFileNames.relative(Path.of("/"), directory).replaceAll("[\\\\ \\t]", "\\\\$0");
    }

    /**
     * Aborts all connections of the node that were closed with data left to send. Those of a service belong to no cgroup of its own if
     * systemd has opened the socket, or if the service has exited by itself.
     *
     * @throws IOException if one remains
     */
    static void abortClosing() throws IOException {
        abortMatching(List.of("state", "fin-wait-1", "state", "closing", "state", "last-ack"), List.of());
    }

    private static void abortMatching(List<String> states, List<String> filter) throws IOException {
        List<String> _ = list(List.of("--kill"), states, filter);
        for (String connection : list(List.of(), states, filter)) {
            // The columns are the state, the receive queue and the send queue. The end of the stream counts as a byte.
            if (!connection.matches("(\\S+\\s+\\d+\\s+0|(FIN-WAIT-1|CLOSING|LAST-ACK)\\s+\\d+\\s+1)\\s.*")) {
                throw new IOException("the kernel does not abort the connection " + connection);
            }
        }
    }

    private static List<String> list(List<String> options, List<String> states, List<String> filter)
            throws IOException {
        List<String> words = new ArrayList<>(List.of("ss", "--tcp", "--numeric", "--no-header", "--filter=-"));
        words.addAll(options);
        words.addAll(states);
        // The JVM would encode an argument by its locale. Each term has a line, because ss limits a line to 1 KiB.
        byte[] input =
                SurrogateEscape.encode(filter.stream().map(term -> term + "\n").collect(Collectors.joining()));
        Subprocess.ProcessResult result = Subprocess.run(Subprocess.builder(words), input, TIMEOUT);
        if (result.status() != 0) {
            throw new IOException(
                    "ss failed: " + result.errors().lines().findFirst().orElse(""));
        }
        return new String(result.output(), UTF_8).lines().toList();
    }
}
