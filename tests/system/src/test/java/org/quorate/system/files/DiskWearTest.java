package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.ClusterNode;
import org.quorate.system.InteropTest;
import org.quorate.system.LoopDisk;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.RingSettings;

/**
 * Measures at the block device what the periodic writes of Proxmox's HA daemons cost a node of three (spec 75 §2.3).
 * Two clusters run side by side, one with six services and one with none.
 */
@Tag("soak")
class DiskWearTest extends InteropTest {
    private static final Duration STEP = Duration.ofMillis(250);

    /** After this time all files exist, and the database has them. */
    private static final Duration WARM_UP = Duration.ofSeconds(20);

    private static final Duration MEASURED = Duration.ofSeconds(270);

    /** By default the kernel writes back a file 30 to 35 s after it became dirty. */
    private static final Duration WRITEBACK = Duration.ofSeconds(30);

    /**
     * POSIX_FADV_DONTNEED starts the writeback of a file's dirty pages. One process does it for all files, because the
     * kernel writes them in one pass: a journal commit between two of them would cost up to four more blocks.
     */
    private static final String START_WRITEBACK = """
            import os, sys
            for file in [os.open(path, os.O_RDONLY) for path in sys.argv[1:]]:
                os.posix_fadvise(file, 0, 0, os.POSIX_FADV_DONTNEED)
            """;

    /** The node whose disk does not journal each change of an mtime. The others have the default options. */
    private static final int LAZYTIME = 3;

    private final Random random = new Random(1);

    @Test
    void haStatusWritesWearTheDiskLittle() throws Exception {
        requireLoopDisk();
        try (FilesCluster active = cluster("wear-active");
                FilesCluster idle = cluster("wear-idle")) {
            start(active);
            start(idle);
            run(active, idle, WARM_UP);
            writeBack(active);
            writeBack(idle);
            List<LoopDisk.Counters> activeBefore = counters(active);
            List<LoopDisk.Counters> idleBefore = counters(idle);
            for (long i = MEASURED.dividedBy(WRITEBACK); i > 0; i--) {
                run(active, idle, WRITEBACK);
                writeBack(active);
                writeBack(idle);
            }
            List<LoopDisk.Counters> activeHour = perHour("six services", activeBefore, counters(active));
            List<LoopDisk.Counters> idleHour = perHour("no services", idleBefore, counters(idle));

            assertThat(activeHour).allSatisfy(hour -> assertAtMost(hour, 15_000_000, 1200));
            // Any file that is written this often makes ext4 commit its journal every 5 s, which is 1440 flushes.
            assertThat(idleHour).allSatisfy(hour -> assertAtMost(hour, 16_000_000, 1500));
            assertAtMost(activeHour.get(LAZYTIME - 1), 10_000_000, 600);
            assertAtMost(idleHour.get(LAZYTIME - 1), 10_000_000, 600);
        }
    }

    private static void assertAtMost(LoopDisk.Counters hour, long bytes, long flushes) {
        assertThat(hour.bytesWritten()).isBetween(1_000_000L, bytes);
        assertThat(hour.flushes()).isBetween(1L, flushes);
    }

    private static FilesCluster cluster(String name) {
        return new FilesCluster(
                name,
                RingSettings.quick().with("token", "10000").withoutRecording(),
                List.of(QUORATE, QUORATE, QUORATE));
    }

    private static void start(FilesCluster cluster) throws IOException {
        cluster.ring().nodes().forEach(ClusterNode::attachDisk);
        execute(
                "mount",
                "-o",
                "remount,lazytime",
                cluster.ring().node(LAZYTIME).disk().root().toString());
        cluster.start();
        for (String directory : List.of("ha", "nodes", "priv", "priv/lock", ProxmoxHaWrites.MANAGER_LOCK)) {
            Files.createDirectory(cluster.mount(1).process().path(directory));
        }
        for (RecordedMount mount : cluster.mounts()) {
            PmxcfsNode node = mount.process();
            cluster.await("the directories", () -> Files.exists(node.path(ProxmoxHaWrites.MANAGER_LOCK)));
            Files.createDirectory(node.path("nodes/" + node.name()));
            Files.createDirectory(node.path(ProxmoxHaWrites.agentLock(node)));
        }
    }

    private static void execute(String... command) {
        try {
            assertThat(new ProcessBuilder(command).start().onExit().join().exitValue())
                    .as(command[0])
                    .isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Does what the kernel's periodic writeback does, whatever this machine's interval is: it writes the dirty pages of
     * the files and of the device, which has the metadata. A sync would add a journal commit and flushes of its own.
     */
    private static void writeBack(FilesCluster cluster) throws IOException {
        for (ClusterNode node : cluster.ring().nodes()) {
            List<String> command = new ArrayList<>(List.of("python3", "-c", START_WRITEBACK));
            try (Stream<Path> all = Files.walk(node.disk().root())) {
                // SQLite syncs the database, and opening it would make pmxcfs update it.
                all.filter(file -> Files.isRegularFile(file)
                                && !file.getFileName().toString().startsWith("config.db"))
                        .forEach(file -> command.add(file.toString()));
            }
            command.add(node.disk().device().toString());
            execute(command.toArray(String[]::new));
        }
    }

    private static List<LoopDisk.Counters> counters(FilesCluster cluster) {
        return cluster.ring().nodes().stream()
                .map(node -> node.disk().counters())
                .toList();
    }

    private static List<LoopDisk.Counters> perHour(
            String workload, List<LoopDisk.Counters> before, List<LoopDisk.Counters> after) {
        List<LoopDisk.Counters> hours = new ArrayList<>();
        long seconds = MEASURED.toSeconds();
        for (int i = 0; i < before.size(); i++) {
            LoopDisk.Counters used = after.get(i).since(before.get(i));
            LoopDisk.Counters hour =
                    new LoopDisk.Counters(0, used.sectorsWritten() * 3600 / seconds, used.flushes() * 3600 / seconds);
            note("%s, node %d: %.1f MB and %d flushes an hour"
                    .formatted(workload, i + 1, hour.bytesWritten() / 1e6, hour.flushes()));
            hours.add(hour);
        }
        return hours;
    }

    /**
     * With services, each of the six daemons has a round at a random time in every 10 s. Without, four daemons have one
     * every 5 s, evenly spread, which is the worst case for the ext4 journal.
     */
    private void run(FilesCluster active, FilesCluster idle, Duration time) throws Exception {
        long start = System.nanoTime();
        List<Integer> daemons = new ArrayList<>(IntStream.range(0, 40).boxed().toList());
        for (int step = 0; step < time.dividedBy(STEP); step++) {
            if (step % 5 == 0) {
                round(idle, step / 5 % 4, 0);
            }
            if (step % daemons.size() == 0) {
                Collections.shuffle(daemons, random);
            }
            int daemon = daemons.get(step % daemons.size());
            if (daemon < 4) {
                round(active, daemon, 6);
            } else if (daemon < 6) {
                ProxmoxHaWrites.tryManagerLock(active.mount(daemon - 2).process());
            }
            Thread.sleep(STEP.multipliedBy(step + 1L).minusNanos(System.nanoTime() - start));
        }
    }

    /** Runs a round of the master, which is daemon 0 on node 1, or of a node's LRM. */
    private static void round(FilesCluster cluster, int daemon, int services) throws IOException {
        PmxcfsNode node = cluster.mount(Math.max(1, daemon)).process();
        if (daemon == 0) {
            ProxmoxHaWrites.masterRound(node, 3, services);
        } else {
            ProxmoxHaWrites.lrmRound(node, services / 3);
        }
    }
}
