package org.quorate.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.quorate.system.Cluster;
import org.quorate.system.CorosyncTestNode;
import org.quorate.system.Deadline;
import org.quorate.system.PmxcfsNode;

/**
 * Measures pmxcfs on three nodes through the mount of node 1: the latencies that a local program sees, and how long an
 * empty node takes to join a database of 100 MB.
 */
final class PmxcfsBenchmark {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String CONF = "totem {\n  cluster_name: bench\n  config_version: 1\n}\n";

    private static final int SMALL = 100;
    private static final int WRITERS = 8;
    private static final int LARGE = 1_000_000;
    private static final int LARGE_FILES = 100;
    private static final int PIECES = 1000;
    private static final int PIECE = 512;

    private final BenchRound benchRound;

    private PmxcfsBenchmark(BenchRound benchRound) {
        this.benchRound = benchRound;
    }

    static void measure(BenchRound benchRound) {
        try (Cluster cluster = benchRound.cluster(benchRound.settings())) {
            List<PmxcfsNode> files = cluster.nodes().stream()
                    .map(node -> benchRound
                            .options()
                            .originalPmxcfs()
                            .filter(program -> node instanceof CorosyncTestNode)
                            .map(program -> PmxcfsNode.original(node, program))
                            .orElseGet(() -> new PmxcfsNode(node)))
                    .toList();
            try {
                cluster.form();
                PmxcfsNode first = files.getFirst();
                first.start(CONF);
                files.get(1).start(CONF);
                Deadline.in(LIMIT).await("node 1 to be writable", first::isWritable, first::log);
                new PmxcfsBenchmark(benchRound).measureRows(first, files.getLast());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                files.forEach(PmxcfsNode::close);
            }
        }
    }

    private void measureRows(PmxcfsNode node, PmxcfsNode newcomer) throws IOException {
        Path directory = Files.createDirectory(node.path("bench"));
        byte[] small = new byte[SMALL];
        // This warms up the JVMs.
        repeat(count -> Files.write(directory.resolve("warm" + count % WRITERS), small));

        if (benchRound.wants(BenchMeasurement.NEW)) {
            putTimes("new file of 100 B", repeat(count -> Files.write(directory.resolve("new" + count), small)));
        }
        Path target = Files.write(directory.resolve("replaced"), small);
        if (benchRound.wants(BenchMeasurement.REPLACED)) {
            Path beside = directory.resolve("replaced.tmp");
            putTimes("file replaced by rename", repeat(count -> {
                Files.write(beside, small);
                Files.move(beside, target, StandardCopyOption.ATOMIC_MOVE);
            }));
        }
        if (benchRound.wants(BenchMeasurement.WRITERS)) {
            measureWriters(directory, small);
        }
        if (benchRound.wants(BenchMeasurement.PIECES)) {
            measurePieces(directory.resolve("pieces"));
        }
        if (benchRound.wants(BenchMeasurement.READ)) {
            putTimes("read of 100 B", repeat(count -> Files.readAllBytes(target)));
        }
        benchRound.put("resident MiB, small tree", node.usage().residentMebibytes());
        if (benchRound.wants(BenchMeasurement.LARGE)) {
            measureLarge(directory, node, newcomer);
        }
    }

    private void measureWriters(Path directory, byte[] content) {
        List<CompletableFuture<List<Long>>> writers = IntStream.range(0, WRITERS)
                .mapToObj(writer -> CompletableFuture.supplyAsync(
                        () -> repeat(count -> Files.write(directory.resolve(writer + "-" + count), content)),
                        command -> Thread.ofPlatform().start(command)))
                .toList();
        int written = writers.stream().mapToInt(each -> each.join().size()).sum();
        benchRound.put("new files of 8 writers /s", written / seconds());
    }

    private void measurePieces(Path file) throws IOException {
        benchRound.put("500 KB in 512 B writes, ms", millis(() -> {
            try (OutputStream out = Files.newOutputStream(file)) {
                for (int piece = 0; piece < PIECES; piece++) {
                    out.write(new byte[PIECE]);
                }
            }
        }));
    }

    private void measureLarge(Path directory, PmxcfsNode node, PmxcfsNode newcomer) throws IOException {
        benchRound.put(
                "write of 100 MB, s",
                millis(() -> {
                            for (int file = 0; file < LARGE_FILES; file++) {
                                Files.write(directory.resolve("large" + file), new byte[LARGE]);
                            }
                        })
                        / 1e3);
        Path last = directory.resolve("large" + (LARGE_FILES - 1));
        long started = System.nanoTime();
        newcomer.start(CONF);
        Path arrived = newcomer.path("bench").resolve(last.getFileName());
        Deadline.measuredIn(LIMIT).await("the tree at node 3", () -> Files.exists(arrived), newcomer::log);
        benchRound.put("join of an empty node, s", (System.nanoTime() - started) / 1e9);
        benchRound.put("resident MiB, 100 MB tree", node.usage().residentMebibytes());
        benchRound.put("resident MiB, joined node", newcomer.usage().residentMebibytes());
        repeat(count -> Files.readAllBytes(last));
        benchRound.put(
                "read of 1 MB, MB/s", repeat(count -> Files.readAllBytes(last)).size() / seconds() * LARGE / 1e6);
    }

    private interface Access {
        void run(int count) throws IOException;
    }

    private interface Work {
        void run() throws IOException;
    }

    private double seconds() {
        return benchRound.options().floodMillis() / 1e3;
    }

    /** Repeats an access for the length of one measurement, and returns the duration of each in ns. */
    private List<Long> repeat(Access access) {
        List<Long> times = new ArrayList<>();
        long end = System.nanoTime() + benchRound.options().floodMillis() * 1_000_000;
        try {
            long started = System.nanoTime();
            while (started < end) {
                access.run(times.size());
                long ended = System.nanoTime();
                times.add(ended - started);
                started = ended;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return times;
    }

    private static double millis(Work work) throws IOException {
        long started = System.nanoTime();
        work.run();
        return (System.nanoTime() - started) / 1e6;
    }

    private void putTimes(String row, List<Long> times) {
        List<Long> sorted = times.stream().sorted().toList();
        benchRound.put(row + " /s", times.size() / seconds());
        benchRound.put(row + " p50, µs", sorted.get(sorted.size() / 2) / 1e3);
        benchRound.put(row + " p99, µs", sorted.get(sorted.size() * 99 / 100) / 1e3);
    }
}
