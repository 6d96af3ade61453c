package org.quorate.diagnosis.probe;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.NetworkFacts.BoundSocket;
import org.quorate.diagnosis.fact.ProcessFacts;

/** Finds the UDP sockets on the links' ports, and the processes that have them. */
final class UdpSocketProbe {
    private static final int MAX_SOCKETS = 64;
    // These are the columns of /proc/net/udp.
    private static final int LOCAL = 1;
    private static final int QUEUES = 4;
    private static final int INODE = 9;
    private static final int DROPS = 12;

    private UdpSocketProbe() {}

    static List<BoundSocket> read(Collection<Long> ports, List<ProcessFacts> programs, ProbeDeadline deadline) {
        List<String[]> rows = Stream.of("udp", "udp6")
                .flatMap(file -> ProcAndSysFiles.text(Path.of("/proc/self/net", file))
                        .lines()
                        .skip(1))
                .map(line -> line.strip().split(" +"))
                .filter(row -> row.length > DROPS && ports.contains(afterColon(row[LOCAL])))
                .limit(MAX_SOCKETS)
                .toList();
        Map<String, Long> pids =
                pids(rows.stream().map(UdpSocketProbe::linkTarget).collect(Collectors.toSet()), programs, deadline);
        return rows.stream()
                .map(row -> {
                    long pid = pids.getOrDefault(linkTarget(row), 0L);
                    return new BoundSocket(
                            address(row[LOCAL].substring(0, row[LOCAL].indexOf(':'))),
                            (int) afterColon(row[LOCAL]),
                            pid,
                            ProcAndSysFiles.text(Path.of("/proc/" + pid + "/comm")),
                            afterColon(row[QUEUES]),
                            Long.parseLong(row[DROPS]));
                })
                .toList();
    }

    private static String linkTarget(String[] row) {
        return "socket:[" + row[INODE] + ']';
    }

    private static long afterColon(String column) {
        return Long.parseLong(column.substring(column.indexOf(':') + 1), 16);
    }

    /** The kernel prints an address as 32-bit words in the machine's byte order. */
    private static String address(String hex) {
        ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < hex.length(); at += 8) {
            bytes.putInt(Integer.parseUnsignedInt(hex, at, at + 8, 16));
        }
        boolean isMappedV4 = bytes.capacity() == 16
                && bytes.getLong(0) == 0
                && bytes.order(ByteOrder.BIG_ENDIAN).getInt(8) == 0xFFFF;
        return AddressOwnerProbe.address(bytes.array(), isMappedV4 ? 12 : 0, isMappedV4 ? 4 : bytes.capacity());
    }

    /** Searches the cluster's own processes first, so that the others are normally not searched at all. */
    private static Map<String, Long> pids(Set<String> sockets, List<ProcessFacts> programs, ProbeDeadline deadline) {
        Map<String, Long> pids = new HashMap<>();
        List<Long> candidates = Stream.concat(
                        programs.stream().map(ProcessFacts::pid),
                        ProcAndSysFiles.names(Path.of("/proc")).stream()
                                .filter(name -> name.matches("\\d+"))
                                .map(Long::valueOf))
                .toList();
        for (long pid : candidates) {
            if (pids.size() == sockets.size() || deadline.isOver()) {
                break;
            }
            Path descriptors = Path.of("/proc/" + pid + "/fd");
            ProcAndSysFiles.names(descriptors).stream()
                    .map(name -> ProcAndSysFiles.target(descriptors.resolve(name)))
                    .filter(sockets::contains)
                    .forEach(socket -> pids.putIfAbsent(socket, pid));
        }
        return pids;
    }
}
