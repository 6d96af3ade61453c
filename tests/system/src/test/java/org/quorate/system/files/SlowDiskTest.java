package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.InteropTest;
import org.quorate.system.LoopDisk;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.RingSettings;

/** A member whose disk takes 500 ms for each request is seldom evicted. Of two nodes, each write needs both. */
@Tag("soak")
class SlowDiskTest extends InteropTest {
    private static final String EVICTED = "evicted from the group";

    @Test
    void aMemberKeepsUpThroughFlushesARejoinAndARoll() throws Exception {
        requireLoopDisk();
        RingSettings settings = RingSettings.quick().with("token", "5000").withoutRecording();
        try (FilesCluster cluster = new FilesCluster("slow-disk", settings, List.of(QUORATE, QUORATE))) {
            LoopDisk disk = cluster.ring().node(2).attachDisk();
            cluster.start();
            PmxcfsNode healthy = cluster.mount(1).process();
            PmxcfsNode slow = cluster.mount(2).process();
            disk.slowDown(Duration.ofMillis(500));
            try {
                write("small files", healthy, slow, 40, 100);
                Thread.sleep(Duration.ofSeconds(7));
                write("a flush", healthy, slow, 30, 100);
                slow.pause();
                write("a stopped member", healthy, slow, 3, 100);
                slow.resume();
                write("the rejoin", healthy, slow, 40, 100);
                // The pause causes one. An append can cause another, if the ext4 journal queues behind a transaction.
                assertThat(evictions(slow)).isBetween(1L, 3L);
                assertThat(slow.log()).contains("/dev/loop", "hangs or is very slow");

                write("more than a segment", healthy, slow, 40, 120_000);
                cluster.await(
                        "a new segment",
                        () -> Files.exists(slow.database().resolveSibling("changes/0000000002.changes")));
            } finally {
                disk.heal();
            }
            cluster.await("the recovery in the log", () -> slow.log().contains("responds again"));
            cluster.awaitRecovery();
            assertThat(cluster.differencesOfDatabases()).isEmpty();
        }
    }

    private static long evictions(PmxcfsNode node) {
        return node.log().lines().filter(line -> line.contains(EVICTED)).count();
    }

    /** Writes a file four times a second. That is two changes, each of which may wait for an eviction. */
    private static void write(String phase, PmxcfsNode node, PmxcfsNode slow, int times, int bytes) throws Exception {
        long longest = 0;
        for (int i = 0; i < times; i++) {
            long start = System.nanoTime();
            Files.write(node.path("file"), new byte[bytes]);
            longest = Math.max(longest, System.nanoTime() - start);
            Thread.sleep(250);
        }
        note("%s: the longest write took %d ms, %d evictions so far"
                .formatted(phase, longest / 1_000_000, evictions(slow)));
        assertThat(Duration.ofNanos(longest)).as(phase).isLessThan(Duration.ofSeconds(6));
    }
}
