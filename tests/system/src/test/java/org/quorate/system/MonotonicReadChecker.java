package org.quorate.system;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Checks that no reader on a node sees an older state after a newer one, whatever its kernel caches. The first node
 * writes the numbers 0, 1, 2 … into a set of files in rotation, so slowly that each file is idle and cached in between.
 * A reader that has seen a number on a node must also find all earlier ones there, even after that node's pmxcfs was
 * killed.
 */
final class MonotonicReadChecker {
    private static final int FILES = 50;
    private static final Duration STEP = Duration.ofMillis(25);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(1);
    private static final int READERS_A_NODE = 2;
    private static final int DIGITS = 6;

    private final List<PmxcfsNode> nodes;
    private final List<AtomicInteger> seen = new ArrayList<>();
    private volatile int written = FILES - 1;

    /** This counter is odd while the last node is being restarted. */
    private final AtomicInteger restarts = new AtomicInteger();

    private volatile boolean over;

    private MonotonicReadChecker(List<PmxcfsNode> nodes) {
        this.nodes = nodes;
        nodes.forEach(_ -> seen.add(new AtomicInteger(FILES - 1)));
    }

    /**
     * Runs the check.
     *
     * @param restart kills the pmxcfs of the last node and starts it again
     */
    static void check(List<PmxcfsNode> nodes, Runnable restart) throws IOException {
        new MonotonicReadChecker(nodes).run(restart);
    }

    private Path file(int node, int number) {
        return nodes.get(node).path("order/" + number % FILES);
    }

    private static byte[] text(int number) {
        return "%06d".formatted(number).getBytes(US_ASCII);
    }

    private void run(Runnable restart) throws IOException {
        Files.createDirectory(nodes.getFirst().path("order"));
        for (int number = 0; number < FILES; number++) {
            Files.write(file(0, number), text(number));
        }
        for (int node = 0; node < nodes.size(); node++) {
            Path last = file(node, FILES - 1);
            Deadline.seconds(40)
                    .await(last + " to be there", () -> last.toFile().length() == DIGITS);
        }
        List<CompletableFuture<Void>> readers = new ArrayList<>();
        try {
            for (int i = 0; i < nodes.size() * READERS_A_NODE; i++) {
                int node = i / READERS_A_NODE;
                readers.add(CompletableFuture.runAsync(
                        () -> read(node), work -> Thread.ofPlatform().start(work)));
            }
            write(2 * FILES);
            restarts.incrementAndGet();
            restart.run();
            restarts.incrementAndGet();
            write(FILES);
            Deadline.seconds(40)
                    .await(
                            "all nodes to show the last number",
                            () -> readers.stream().anyMatch(CompletableFuture::isDone)
                                    || seen.stream().allMatch(number -> number.get() == written));
        } finally {
            over = true;
        }
        readers.forEach(CompletableFuture::join);
    }

    /** Writes the next numbers, some in place and some by renaming another file over the target. */
    private void write(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            int number = written + 1;
            if (number % 3 == 0) {
                Path beside = Files.write(nodes.getFirst().path("order/beside"), text(number));
                Files.move(beside, file(0, number), StandardCopyOption.ATOMIC_MOVE);
            } else {
                Files.write(file(0, number), text(number), StandardOpenOption.WRITE);
            }
            written = number;
            seen.getFirst().accumulateAndGet(number, Math::max);
            LockSupport.parkNanos(STEP.toNanos());
        }
    }

    private void read(int node) {
        while (!over) {
            int around = seen.get(node).get();
            for (int number = around + 2; number > around - 3; number--) {
                look(node, number);
            }
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        }
    }

    private void look(int node, int number) {
        int known = seen.get(node).get();
        int life = restarts.get();
        int found;
        try {
            found = Integer.parseInt(Files.readString(file(node, number)));
        } catch (IOException e) {
            if (node == nodes.size() - 1 && (life % 2 == 1 || life != restarts.get())) {
                return;
            }
            throw new AssertionError(nodes.get(node) + " cannot read", e);
        }
        assertThat(found)
                .as("%s, which has shown %d", file(node, number), known)
                .isGreaterThanOrEqualTo(known - Math.floorMod(known - number, FILES));
        seen.get(node).accumulateAndGet(found, Math::max);
    }
}
