package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A line of /proc/net/tcp or /proc/net/tcp6. */
record TcpSocket(int port, int peerPort, boolean isListening, boolean isPeerLocal, boolean hasUnsentData) {
    private static final Pattern SEPARATOR = Pattern.compile("[ :]+");
    private static final int INODE_FIELD = 13;

    /**
     * Returns the connections among these sockets that a paused service must not keep. Unsent data could reach storage after a takeover,
     * and a session on another machine could hold a lock for which the new instance would wait forever.
     *
     * @param tables the directory /proc/net
     */
    static List<TcpSocket> unsafeAmong(Set<String> inodes, Path tables) throws IOException {
        List<TcpSocket> sockets = new ArrayList<>();
        if (!inodes.isEmpty()) {
            read(tables.resolve("tcp"), inodes, sockets);
            if (Files.exists(tables.resolve("tcp6"))) {
                read(tables.resolve("tcp6"), inodes, sockets);
            }
        }
        Set<Integer> served = sockets.stream()
                .filter(TcpSocket::isListening)
                .map(TcpSocket::port)
                .collect(Collectors.toSet());
        return sockets.stream()
                .filter(each -> each.hasUnsentData || !(each.isPeerLocal || served.contains(each.port)))
                .toList();
    }

    /** The table of a busy node may not fit into the guard's heap. */
    private static void read(Path table, Set<String> inodes, List<TcpSocket> found) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(table, ISO_8859_1)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // A line begins with a number, both addresses with their ports, the state and the send queue.
                String[] fields = SEPARATOR.split(line.strip(), INODE_FIELD + 2);
                if (fields.length > INODE_FIELD && inodes.contains(fields[INODE_FIELD])) {
                    found.add(new TcpSocket(
                            Integer.parseInt(fields[2], 16),
                            Integer.parseInt(fields[4], 16),
                            fields[5].equals("0A"),
                            fields[1].equals(fields[3]),
                            Long.parseLong(fields[6], 16) > 0));
                }
            }
        }
    }
}
