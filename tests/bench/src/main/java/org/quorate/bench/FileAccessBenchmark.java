package org.quorate.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.quorate.system.PmxcfsNode;

/** Measures what programs see that read and write small files, while pmxcfs runs on all nodes. */
final class FileAccessBenchmark {
    private static final int WRITERS = 8;
    private static final int PIECES = 1000;
    private static final int PIECE = 512;
    private static final int FRESH_FILES = 200;
    private static final int FRESH_READS = 5;
    private static final int FRESH_BATCHES = 5;
    private static final long LOCK_RETRY_NANOS = 1_000_000;

    private final BenchRound round;
    private final List<PmxcfsNode> files;
    private final Path directory;
    private final byte[] small = new byte[100];

    private FileAccessBenchmark(BenchRound round, List<PmxcfsNode> files) throws IOException {
        this.round = round;
        this.files = files;
        this.directory = Files.createDirectory(files.getFirst().path("bench"));
    }

    static boolean isWanted(BenchRound round) {
        return round.wants(
                BenchMeasurement.NEW,
                BenchMeasurement.REPLACED,
                BenchMeasurement.WRITERS,
                BenchMeasurement.PIECES,
                BenchMeasurement.READ,
                BenchMeasurement.FRESH,
                BenchMeasurement.LOCK);
    }

    static void measure(BenchRound round, List<PmxcfsNode> files) throws IOException {
        PmxcfsBenchmark.start(files);
        new FileAccessBenchmark(round, files).measureRows();
    }

    private void measureRows() throws IOException {
        // This warms up the JVMs.
        repeat(count -> Files.write(directory.resolve("warm" + count % WRITERS), small));

        if (round.wants(BenchMeasurement.NEW)) {
            putTimes("new file of 100 B", repeat(count -> Files.write(directory.resolve("new" + count), small)));
        }
        Path target = Files.write(directory.resolve("replaced"), small);
        if (round.wants(BenchMeasurement.REPLACED)) {
            putTimes("file replaced by rename", repeat(count -> replace(target, small)));
        }
        if (round.wants(BenchMeasurement.WRITERS)) {
            int written =
                    inParallel(WRITERS, writer -> count -> Files.write(directory.resolve(writer + "-" + count), small));
            round.put("new files of 8 writers /s", written / seconds());
        }
        if (round.wants(BenchMeasurement.PIECES)) {
            measurePieces(directory.resolve("pieces"));
        }
        if (round.wants(BenchMeasurement.READ)) {
            putTimes("read of 100 B", repeat(count -> Files.readAllBytes(target)));
        }
        if (round.wants(BenchMeasurement.FRESH)) {
            measureFreshReads();
        }
        if (round.wants(BenchMeasurement.LOCK)) {
            measureLockedUpdates();
        }
    }

    static void replace(Path file, byte[] content) throws IOException {
        Path beside = file.resolveSibling(file.getFileName() + ".tmp");
        Files.move(Files.write(beside, content), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Repeats one access in each of several threads, and returns the total number of accesses. */
    private int inParallel(int threads, IntFunction<Stopwatch.Access> access) {
        List<CompletableFuture<List<Long>>> running = IntStream.range(0, threads)
                .mapToObj(thread -> CompletableFuture.supplyAsync(
                        () -> repeat(access.apply(thread)),
                        command -> Thread.ofPlatform().start(command)))
                .toList();
        return running.stream().mapToInt(each -> each.join().size()).sum();
    }

    private void measurePieces(Path file) throws IOException {
        round.put("500 KB in 512 B writes, ms", Stopwatch.millis(() -> {
            try (OutputStream out = Files.newOutputStream(file)) {
                for (int piece = 0; piece < PIECES; piece++) {
                    out.write(new byte[PIECE]);
                }
            }
        }));
    }

    private void measureFreshReads() throws IOException {
        List<Double> millis = new ArrayList<>();
        for (int batch = 0; batch < FRESH_BATCHES; batch++) {
            List<Path> fresh = new ArrayList<>();
            for (int file = 0; file < FRESH_FILES; file++) {
                fresh.add(Files.write(directory.resolve("fresh" + batch + "-" + file), small));
            }
            millis.add(Stopwatch.millis(() -> {
                for (int read = 0; read < FRESH_READS * FRESH_FILES; read++) {
                    Files.readAllBytes(fresh.get(read % FRESH_FILES));
                }
            }));
        }
        round.put("200 new files read 5 times, ms", BenchResultTable.median(millis));
    }

    /** Increments a counter from all nodes, as Proxmox changes a file: it takes a lock, reads, and replaces the file by a rename. */
    private void measureLockedUpdates() throws IOException {
        Files.createDirectories(files.getFirst().path("priv/lock"));
        Path counter = Files.writeString(directory.resolve("counter"), "0");
        files.forEach(PmxcfsBenchmark::awaitWritable);
        int updates = inParallel(files.size(), node -> count -> {
            Path lock = files.get(node).path("priv/lock/counter");
            Path own = files.get(node).path("bench/counter");
            while (!tryLock(lock)) {
                LockSupport.parkNanos(LOCK_RETRY_NANOS);
            }
            replace(
                    own,
                    Integer.toString(Integer.parseInt(Files.readString(own)) + 1)
                            .getBytes(US_ASCII));
            Files.delete(lock);
        });
        PmxcfsBenchmark.awaitWritable(files.getFirst());
        if (Integer.parseInt(Files.readString(counter)) != updates) {
            throw new AssertionError("the counter is " + Files.readString(counter) + " after " + updates + " updates");
        }
        round.put("locked updates from " + files.size() + " nodes /s", updates / seconds());
    }

    private static boolean tryLock(Path lock) throws IOException {
        try {
            Files.createDirectory(lock);
            return true;
        } catch (FileAlreadyExistsException taken) {
            return false;
        }
    }

    private double seconds() {
        return round.options().floodMillis() / 1e3;
    }

    private List<Long> repeat(Stopwatch.Access access) {
        return Stopwatch.repeat(round.options().floodMillis(), access);
    }

    private void putTimes(String row, List<Long> sorted) {
        round.put(row + " /s", sorted.size() / seconds());
        round.put(row + " p50, µs", sorted.get(sorted.size() / 2) / 1e3);
        round.put(row + " p99, µs", sorted.get(sorted.size() * 99 / 100) / 1e3);
    }
}
