package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.InteropTest;
import org.quorate.system.LoopDisk;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.RingSettings;

/**
 * Measures at the block device what the periodic writes of Proxmox's HA daemons cost a node of three (spec 75 §2.3). Two
 * clusters run side by side, one with six services and one with none. The daemons' rounds are spread evenly, so that
 * they share as few commits of the ext4 journal as possible.
 */
@Tag("soak")
class DiskWearTest extends InteropTest {
    private static final Duration STEP = Duration.ofMillis(1250);

    /** After this time the kernel has written back what the start has left. */
    private static final Duration WARM_UP = Duration.ofSeconds(40);

    private static final Duration MEASURED = Duration.ofSeconds(270);
    private static final String MANAGER_LOCK = "priv/lock/ha_manager_lock";

    @Test
    void haStatusWritesWearTheDiskLittle() throws Exception {
        requireMount();
        try (FilesCluster active = cluster("wear-active");
                FilesCluster idle = cluster("wear-idle")) {
            LoopDisk activeDisk = start(active);
            LoopDisk idleDisk = start(idle);
            run(active, idle, WARM_UP);
            LoopDisk.Counters activeBefore = activeDisk.counters();
            LoopDisk.Counters idleBefore = idleDisk.counters();
            run(active, idle, MEASURED);
            LoopDisk.Counters activeHour =
                    perHour("six services", activeDisk.counters().since(activeBefore));
            LoopDisk.Counters idleHour =
                    perHour("no services", idleDisk.counters().since(idleBefore));

            assertThat(List.of(activeHour, idleHour)).allSatisfy(hour -> {
                assertThat(hour.bytesWritten()).isBetween(1_000_000L, 15_000_000L);
                assertThat(hour.flushes()).isBetween(1L, 1200L);
            });
        }
    }

    private static FilesCluster cluster(String name) {
        return new FilesCluster(
                name,
                RingSettings.quick().with("token", "10000").withoutRecording(),
                List.of(QUORATE, QUORATE, QUORATE));
    }

    private static LoopDisk start(FilesCluster cluster) throws IOException {
        LoopDisk disk = cluster.ring().node(2).attachDisk();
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
        return disk;
    }

    private static LoopDisk.Counters perHour(String workload, LoopDisk.Counters measured) {
        long seconds = MEASURED.toSeconds();
        LoopDisk.Counters hour = new LoopDisk.Counters(
                0, measured.sectorsWritten() * 3600 / seconds, measured.flushes() * 3600 / seconds);
        note("%s: %.1f MB and %d flushes an hour".formatted(workload, hour.bytesWritten() / 1e6, hour.flushes()));
        return hour;
    }

    /** Each of four daemons has a round every 10 s with services, and every 5 s without. */
    private static void run(FilesCluster active, FilesCluster idle, Duration time) throws Exception {
        long start = System.nanoTime();
        for (int step = 0; step < time.dividedBy(STEP); step++) {
            round(idle, step % 4, 0);
            if (step % 2 == 0) {
                round(active, step / 2 % 4, 6);
            }
            if (step % 2 == 1) {
                tryManagerLock(active.mount(2 + step / 2 % 2).process());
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
        assertThat(node.path(lock).toFile().setLastModified((now() + 1) * 1000)).isTrue();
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
