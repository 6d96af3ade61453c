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
            List<ControlGroup> some = groups.subList(from, Math.min(groups.size(), from + GROUPS_PER_CALL));
            List<String> _ = list(some, "--kill");
            for (String connection : list(some)) {
                // The columns are the state, the receive queue and the send queue.
                if (!connection.matches("\\S+\\s+\\d+\\s+0\\s.*")) {
                    throw new IOException("the kernel does not abort the connection " + connection);
                }
            }
        }
    }

    private static List<String> list(List<ControlGroup> groups, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("ss", "--tcp", "--numeric", "--no-header"));
        words.addAll(List.of(options));
        words.addAll(List.of("state", "connected"));
        for (ControlGroup group : groups) {
            words.addAll(List.of("cgroup", group.directory().toString(), "or"));
        }
        words.removeLast();
        Subprocess.ProcessResult result = Subprocess.run(Subprocess.builder(words), new byte[0], TIMEOUT);
        if (result.status() != 0) {
            throw new IOException(
                    "ss failed: " + result.errors().lines().findFirst().orElse(""));
        }
        return new String(result.output(), UTF_8).lines().toList();
    }
}
