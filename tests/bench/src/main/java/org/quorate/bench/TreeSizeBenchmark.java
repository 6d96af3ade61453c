package org.quorate.bench;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.quorate.system.Deadline;
import org.quorate.system.PmxcfsNode;

/** Measures how memory, the start and a state exchange grow with the tree. Each is measured at two sizes, ten times apart. */
final class TreeSizeBenchmark {
    private static final int MIB = 1 << 20;
    private static final int GUESTS = 1000;
    private static final int SMALL_TREE = 13;
    private static final int FULL_TREE = 127;
    private static final int REWRITES = 200;
    private static final int FILES_A_DIRECTORY = 1000;

    /** Memory is read this long after the last change. The peak is a row of its own. */
    private static final Duration PAUSE = Duration.ofSeconds(4);

    /** After all files are deleted, the benchmark waits at most this long for the memory to be returned. */
    private static final Duration RETURN_LIMIT = Duration.ofSeconds(45);

    private static final double RETURNED_MEBIBYTES = 80;

    private final BenchRound round;
    private final PmxcfsNode node;
    private final PmxcfsNode newcomer;
    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[] content = new byte[MIB];

    private TreeSizeBenchmark(BenchRound round, List<PmxcfsNode> files) {
        this.round = round;
        this.node = files.getFirst();
        this.newcomer = files.getLast();
    }

    static void measureManyFiles(BenchRound round, List<PmxcfsNode> files) throws IOException {
        PmxcfsNode node = files.getFirst();
        for (int count : List.of(10_000, 100_000)) {
            SampleTree tree = new SampleTree();
            for (int file = 0; file < count; file++) {
                tree.put("d" + file / FILES_A_DIRECTORY + "/file" + file, new byte[100]);
            }
            tree.installOn(node);
            round.put(count + " files: start, ms", Stopwatch.millis(() -> PmxcfsBenchmark.start(List.of(node))));
            round.put(count + " files: resident MiB", node.usage().residentMebibytes());
        }
    }

    static void measureLargeFiles(BenchRound round, List<PmxcfsNode> files) throws IOException {
        PmxcfsBenchmark.start(files.subList(0, files.size() - 1));
        new TreeSizeBenchmark(round, files).growAndShrink();
    }

    private void growAndShrink() throws IOException {
        for (int vmid = SampleTree.FIRST_VMID; vmid < SampleTree.FIRST_VMID + GUESTS; vmid++) {
            Path file = node.path(SampleTree.guestPath(vmid));
            Files.createDirectories(file.resolveSibling(""));
            Files.write(file, SampleTree.guestConfig(vmid));
        }
        putResident("1000 guests");
        growTo(0, SMALL_TREE);
        newcomer.discard();
        growTo(SMALL_TREE, FULL_TREE);
        List<Long> reads = Stopwatch.repeat(round.options().floodMillis(), count -> Files.readAllBytes(large(0)));
        round.put("read of 1 MiB, MiB/s", reads.size() / (round.options().floodMillis() / 1e3));

        round.put("rewrite of 200 MiB, MiB/s", REWRITES / (Stopwatch.millis(() -> write(0, REWRITES)) / 1e3));
        measureJoin("all files outdated", 0);
        round.put("peak resident MiB", node.usage().peakMebibytes());
        for (int file = 0; file < FULL_TREE; file++) {
            Files.delete(large(file));
        }
        long deleted = System.nanoTime();
        if (Deadline.in(RETURN_LIMIT).isMetBy(() -> node.usage().residentMebibytes() < RETURNED_MEBIBYTES)) {
            round.put("deleted: below 80 MiB after, s", (System.nanoTime() - deleted) / 1e9);
        }
        putResident("deleted");
    }

    private void growTo(int from, int mebibytes) throws IOException {
        String tree = mebibytes + " MiB tree";
        round.put(
                tree + ": written, MiB/s", (mebibytes - from) / (Stopwatch.millis(() -> write(from, mebibytes)) / 1e3));
        putResident(tree);
        measureJoin(tree, mebibytes - 1);
    }

    /** Starts node 3 with what it has stored, and stops it when it has the present content of a file. */
    private void measureJoin(String tree, int file) throws IOException {
        FileTime written = Files.getLastModifiedTime(large(file));
        round.put(tree + ": join, ms", Stopwatch.millis(() -> {
            newcomer.start(PmxcfsBenchmark.CONF);
            File copy = newcomer.path("large" + file).toFile();
            Deadline.measuredIn(PmxcfsBenchmark.LIMIT)
                    .await("the tree at node 3", () -> copy.lastModified() == written.toMillis(), newcomer::log);
        }));
        round.put(tree + ": peak MiB of the joiner", newcomer.usage().peakMebibytes());
        int _ = newcomer.stop();
        // The other nodes exchange their states once more when it has left.
        PmxcfsBenchmark.awaitWritable(node);
    }

    private Path large(int number) {
        return node.path("large" + number % FULL_TREE);
    }

    private void write(int from, int to) throws IOException {
        for (int file = from; file < to; file++) {
            random.nextBytes(content);
            // Files.write would pass 8 KiB at a time.
            try (FileOutputStream out = new FileOutputStream(large(file).toFile())) {
                out.write(content);
            }
        }
    }

    private void putResident(String tree) {
        Deadline.in(PAUSE).elapse();
        round.put(tree + ": resident MiB", node.usage().residentMebibytes());
    }
}
