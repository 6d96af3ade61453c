package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.host.Subprocess;

/** Aborts TCP connections. The kernel would go on sending what a killed process has written, as soon as the network is back. */
final class Connections {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The kernel limits the size of a filter. */
    private static final int GROUPS_PER_CALL = 100;

    private Connections() {}

    /**
     * Aborts the connections of these cgroups, which must be frozen.
     *
     * @throws IOException if one with unsent data remains
     */
    static void abort(List<ControlGroup> groups) throws IOException {
        for (int from = 0; from < groups.size(); from += GROUPS_PER_CALL) {
            List<String> filter = new ArrayList<>(List.of("state", "connected"));
            for (ControlGroup group : groups.subList(from, Math.min(groups.size(), from + GROUPS_PER_CALL))) {
                filter.addAll(List.of("cgroup", group.directory().toString(), "or"));
            }
            filter.removeLast();
            abortMatching(filter);
        }
    }

    /**
     * Aborts all connections of the node that were closed with data left to send. Those of a service belong to no cgroup of its own if
     * systemd has opened the socket, or if the service has exited by itself.
     *
     * @throws IOException if one remains
     */
    static void abortClosing() throws IOException {
        abortMatching(List.of("state", "fin-wait-1", "state", "closing", "state", "last-ack"));
    }

    private static void abortMatching(List<String> filter) throws IOException {
        List<String> _ = list(List.of("--kill"), filter);
        for (String connection : list(List.of(), filter)) {
            // The columns are the state, the receive queue and the send queue. The end of the stream counts as a byte.
            if (!connection.matches("(\\S+\\s+\\d+\\s+0|(FIN-WAIT-1|CLOSING|LAST-ACK)\\s+\\d+\\s+1)\\s.*")) {
                throw new IOException("the kernel does not abort the connection " + connection);
            }
        }
    }

    private static List<String> list(List<String> options, List<String> filter) throws IOException {
        List<String> words = new ArrayList<>(List.of("ss", "--tcp", "--numeric", "--no-header"));
        words.addAll(options);
        words.addAll(filter);
        Subprocess.ProcessResult result = Subprocess.run(Subprocess.builder(words), new byte[0], TIMEOUT);
        if (result.status() != 0) {
            throw new IOException(
                    "ss failed: " + result.errors().lines().findFirst().orElse(""));
        }
        return new String(result.output(), UTF_8).lines().toList();
    }
}
