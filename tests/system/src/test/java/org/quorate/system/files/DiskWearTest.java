package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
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

    /** The node whose disk does not journal each change of an mtime. The others have the default options. */
    private static final int LAZYTIME = 3;

    private static final String MANAGER_LOCK = "priv/lock/ha_manager_lock";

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
        for (String directory : List.of("ha", "nodes", "priv", "priv/lock", MANAGER_LOCK)) {
            Files.createDirectory(cluster.mount(1).process().path(directory));
        }
        for (RecordedMount mount : cluster.mounts()) {
            PmxcfsNode node = mount.process();
            cluster.await("the directories", () -> Files.exists(node.path(MANAGER_LOCK)));
            Files.createDirectory(node.path("nodes/" + node.name()));
            Files.createDirectory(node.path(agentLock(node)));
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
            try (Stream<Path> all = Files.walk(node.disk().root())) {
                // SQLite syncs the database, and opening it would make pmxcfs update it.
                all.filter(file -> Files.isRegularFile(file)
                                && !file.getFileName().toString().startsWith("config.db"))
                        .forEach(DiskWearTest::writeBack);
            }
            writeBack(node.disk().device());
        }
    }

    /** POSIX_FADV_DONTNEED starts the writeback of a file's dirty pages. */
    private static void writeBack(Path file) {
        execute("dd", "if=" + file, "iflag=nocache", "count=0");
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
                tryManagerLock(active.mount(daemon - 2).process());
            }
            Thread.sleep(STEP.multipliedBy(step + 1L).minusNanos(System.nanoTime() - start));
        }
    }

    /** Runs a round of the master, which is daemon 0 on node 1, or of a node's LRM. */
    private static void round(FilesCluster cluster, int daemon, int services) throws IOException {
        PmxcfsNode node = cluster.mount(Math.max(1, daemon)).process();
        if (services > 0) {
            renew(node, daemon == 0 ? MANAGER_LOCK : agentLock(node));
        }
        if (daemon > 0) {
            String results = members(
                    services / 3, i -> "'%s':{'exit_code':0,'state':'started','sid':'vm:10%d'}".formatted(uid(), i));
            replace(
                    node,
                    "nodes/" + node.name() + "/lrm_status",
                    "{'timestamp':%d,'state':'active','mode':'active','results':%s}".formatted(now(), results));
            return;
        }
        if (services > 0) {
            Path lock = Files.createDirectory(node.path("priv/lock/domain-ha"));
            replace(node, "ha/crm_commands", "");
            Files.delete(lock);
        }
        String nodes = members(3, i -> "'node%d':'online'".formatted(i + 1));
        String entries = members(
                services,
                i -> "'vm:10%d':{'state':'started','node':'node%d','running':1,'uid':'%s'}"
                        .formatted(i, i % 3 + 1, uid()));
        replace(
                node,
                "ha/manager_status",
                "{'master_node':'node1','timestamp':%d,'node_status':%s,'service_status':%s}"
                        .formatted(now(), nodes, entries));
    }

    private static void renew(PmxcfsNode node, String lock) {
        assertThat(node.path("priv/lock").toFile().mkdir()).isFalse();
        assertThat(node.path(lock)
                        .toFile()
                        .setLastModified(
                                Math.max(now() * 1000, node.path(lock).toFile().lastModified() + 1000)))
                .isTrue();
    }

    private static void tryManagerLock(PmxcfsNode node) {
        assertThat(node.path(MANAGER_LOCK).toFile().mkdir()).isFalse();
        assertThat(node.path(MANAGER_LOCK).toFile().setLastModified(0)).isFalse();
    }

    private static void replace(PmxcfsNode node, String path, String json) throws IOException {
        Path temporary = Files.writeString(node.path(path + ".tmp.1234"), json.replace('\'', '"'));
        Files.move(temporary, node.path(path), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String members(int count, IntFunction<String> member) {
        return IntStream.range(0, count).mapToObj(member).collect(Collectors.joining(",", "{", "}"));
    }

    private static String agentLock(PmxcfsNode node) {
        return "priv/lock/ha_agent_" + node.name() + "_lock";
    }

    private static String uid() {
        return UUID.randomUUID().toString().substring(0, 22);
    }

    private static long now() {
        return Instant.now().getEpochSecond();
    }
}
