package org.quorate.system.files;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.system.ClusterNode;
import org.quorate.system.LoopDisk;
import org.quorate.system.MemoryPressure;
import org.quorate.system.PmxcfsNode;

/** A fault that leaves a node in the ring. The node must have a disk of its own. */
enum Sickness {
    /** The disk completes no request. */
    HANGING_DISK,
    /** pmxcfs gets SIGSTOP. */
    STOPPED_PMXCFS,
    /** The disk takes 500 ms for each request. */
    SLOW_DISK,
    /** The daemon and pmxcfs are under {@link MemoryPressure}. */
    MEMORY_PRESSURE;

    private static final Duration LONGEST_HANG = Duration.ofMinutes(2);

    /** Runs an action while the node has this fault. */
    void during(FilesCluster cluster, int id, Runnable action) {
        try (Closeable _ = begin(cluster.ring().node(id), cluster.mount(id).process())) {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Closeable begin(ClusterNode node, PmxcfsNode pmxcfs) throws IOException {
        return switch (this) {
            case HANGING_DISK -> {
                node.disk().hang(LONGEST_HANG);
                yield commitJournalUntilHealed(node.disk());
            }
            case STOPPED_PMXCFS -> {
                pmxcfs.pause();
                yield pmxcfs::resume;
            }
            case SLOW_DISK -> {
                node.disk().slowDown(Duration.ofMillis(500));
                yield commitJournalUntilHealed(node.disk());
            }
            case MEMORY_PRESSURE -> new MemoryPressure(node.disk(), List.of(node.pid(), pmxcfs.pid()));
        };
    }

    /**
     * Keeps syncing a file, as other programs on a real machine do. Plain writes wait for the disk only during a commit
     * of the journal, which would otherwise begin up to 5 s later. The result heals the disk.
     */
    private static Closeable commitJournalUntilHealed(LoopDisk disk) {
        AtomicBoolean isHealed = new AtomicBoolean();
        Path file = disk.root().resolve("other-program");
        CompletableFuture<Void> syncing = CompletableFuture.runAsync(
                () -> {
                    try {
                        while (!isHealed.get()) {
                            Files.writeString(
                                    file,
                                    "x",
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.APPEND,
                                    StandardOpenOption.SYNC);
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread.ofPlatform().daemon()::start);
        return () -> {
            isHealed.set(true);
            disk.heal();
            syncing.join();
        };
    }
}
