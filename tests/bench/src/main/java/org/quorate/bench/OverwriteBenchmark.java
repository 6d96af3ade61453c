package org.quorate.bench;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.system.Cluster;
import org.quorate.system.PmxcfsNode;

/**
 * Overwrites small files in turn and then reads them, and counts what a write costs the whole cluster. It also updates them as Proxmox
 * does. A large cluster takes much longer to start than to measure, so each kind keeps one cluster for all its rounds.
 */
final class OverwriteBenchmark implements AutoCloseable {
    static final List<BenchMeasurement> ROWS = List.of(BenchMeasurement.OVERWRITE, BenchMeasurement.UPDATE);
    static final String RATE = "overwrite of 100 B /s";
    static final String P99 = "overwrite of 100 B p99, ms";
    static final String MESSAGES = "  ordered messages a write";
    static final String CPU = "  CPU time a write, ms";

    private static final String LOCKS = "priv/lock";
    private static final int FILES = 200;
    private static final int BYTES = 100;
    private static final int READS = 5;
    private static final int WARM_UP_ROUNDS = 2;

    private final Cluster cluster;
    private final List<PmxcfsNode> files;
    private List<Path> paths = List.of();
    private long writes;

    private OverwriteBenchmark(BenchRound round) {
        cluster = round.cluster("overwrite-" + round.contender().heading(), round.settings());
        files = PmxcfsBenchmark.fileSystems(round, cluster);
    }

    static void measure(List<BenchRound> rounds) {
        rounds.stream()
                .filter(round -> ROWS.stream().anyMatch(round::wants))
                .collect(Collectors.groupingBy(BenchRound::crypto, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(OverwriteBenchmark::alternate);
    }

    private static void alternate(List<BenchRound> rounds) {
        Map<BenchCandidate, OverwriteBenchmark> running = new HashMap<>();
        try {
            for (BenchRound round : rounds) {
                if (round.number() == 1) {
                    OverwriteBenchmark benchmark = new OverwriteBenchmark(round);
                    running.put(round.contender(), benchmark);
                    benchmark.startAndWarmUp(round);
                }
            }
            for (BenchRound round : rounds) {
                requireNonNull(running.get(round.contender())).measureRound(round.announced());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            running.values().forEach(OverwriteBenchmark::close);
        }
    }

    private void startAndWarmUp(BenchRound round) throws IOException {
        System.err.printf(
                "starting %d nodes, %s, %s%n",
                files.size(), round.crypto(), round.contender().heading());
        cluster.startAll();
        PmxcfsNode.startAll(files, PmxcfsBenchmark.CONF);
        cluster.awaitRingOfAll(PmxcfsBenchmark.LIMIT);
        files.forEach(PmxcfsBenchmark::awaitWritable);
        paths = IntStream.range(0, FILES)
                .mapToObj(number -> files.getFirst().path("file" + number))
                .toList();
        for (Path path : paths) {
            Files.createFile(path);
        }
        Files.createDirectories(files.getFirst().path(LOCKS));
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            if (round.wants(BenchMeasurement.UPDATE)) {
                List<Long> _ = update(round);
            }
            int written = overwrite(round).size();
            // The first query makes each daemon load and compile code, which must not fall into a measured round.
            ClusterCounters _ = ClusterCounters.read(cluster, files);
            double _ = readRate(written);
        }
    }

    private void measureRound(BenchRound round) throws IOException {
        if (round.wants(BenchMeasurement.OVERWRITE)) {
            measureOverwrites(round);
        }
        if (round.wants(BenchMeasurement.UPDATE)) {
            List<Long> nanos = update(round);
            verifyLastWrite();
            round.put("locked update of 100 B /s", rate(nanos));
            round.put("locked update of 100 B p99, ms", nanos.get(nanos.size() * 99 / 100) / 1e6);
        }
    }

    private static double rate(List<Long> nanos) {
        return nanos.size() * 1e9 / nanos.stream().mapToLong(Long::longValue).sum();
    }

    private void measureOverwrites(BenchRound round) throws IOException {
        ClusterCounters before = ClusterCounters.read(cluster, files);
        List<Long> nanos = overwrite(round);
        int count = nanos.size();
        ClusterCounters cost = ClusterCounters.read(cluster, files).since(before, count);
        double readRate = readRate(count);
        verifyLastWrite();

        round.put(RATE, rate(nanos));
        round.put("overwrite of 100 B p50, ms", nanos.get(count / 2) / 1e6);
        round.put(P99, nanos.get(count * 99 / 100) / 1e6);
        round.put(MESSAGES, cost.messages());
        round.put("  datagrams a write", cost.datagrams());
        round.put("  token rotations a write", cost.rotations());
        round.put("  wake-ups of the daemons a write", cost.daemonWakeUps());
        round.put("  wake-ups of pmxcfs a write", cost.pmxcfsWakeUps());
        round.put(CPU, cost.daemonMillis() + cost.pmxcfsMillis());
        round.put("    in the daemons", cost.daemonMillis());
        round.put("    in pmxcfs", cost.pmxcfsMillis());
        round.put("read after the overwrites /s", readRate);
    }

    /** Returns the duration of each write in ns, in ascending order. */
    private List<Long> overwrite(BenchRound round) {
        return Stopwatch.repeat(round.options().floodMillis(), _ -> {
            Files.write(path(writes), content(writes));
            writes++;
        });
    }

    /** Takes a lock, replaces a file by a rename, and releases the lock. Returns the duration of each update in ns, in ascending order. */
    private List<Long> update(BenchRound round) {
        Path lock = files.getFirst().path(LOCKS + "/update");
        return Stopwatch.repeat(round.options().floodMillis(), _ -> {
            Files.createDirectory(lock);
            FileAccessBenchmark.replace(path(writes), content(writes));
            Files.delete(lock);
            writes++;
        });
    }

    /** Reads the files of the last writes, the oldest first, and returns the reads a second. */
    private double readRate(int written) throws IOException {
        int fresh = Math.min(written, FILES);
        double millis = Stopwatch.millis(() -> {
            for (int read = 0; read < READS * fresh; read++) {
                long write = writes - fresh + read % fresh;
                verify(path(write), write);
            }
        });
        return READS * fresh * 1e3 / millis;
    }

    private void verifyLastWrite() throws IOException {
        PmxcfsNode other = files.getLast();
        PmxcfsBenchmark.awaitWritable(other);
        verify(other.path(path(writes - 1).getFileName().toString()), writes - 1);
    }

    private static void verify(Path file, long write) throws IOException {
        if (!Arrays.equals(Files.readAllBytes(file), content(write))) {
            throw new AssertionError(file + " does not have the content of write " + write);
        }
    }

    private Path path(long write) {
        return paths.get(Math.floorMod(write, FILES));
    }

    private static byte[] content(long write) {
        return ByteBuffer.allocate(BYTES).putLong(write).array();
    }

    @Override
    public void close() {
        files.forEach(PmxcfsNode::close);
        cluster.close();
    }
}
