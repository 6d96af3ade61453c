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

/** A member whose disk takes 500 ms for each request keeps up. Of two nodes, each write needs both. */
@Tag("soak")
class SlowDiskTest extends InteropTest {
    private static final String EVICTED = "evicted from the group";

    @Test
    void flushesRollsAndARejoinCauseNoEviction() throws Exception {
        requireMount();
        RingSettings settings = RingSettings.quick().with("token", "5000").withoutRecording();
        try (FilesCluster cluster = new FilesCluster("slow-disk", settings, List.of(QUORATE, QUORATE))) {
            LoopDisk disk = cluster.ring().node(2).attachDisk();
            cluster.start();
            PmxcfsNode healthy = cluster.mount(1).process();
            PmxcfsNode slow = cluster.mount(2).process();
            disk.slowDown(Duration.ofMillis(500));
            try {
                // These 7 MB fill a segment and the commit log.
                note("longest write: " + write(healthy, 60, 120_000));
                note("longest write during the roll: " + write(healthy, 160, 100));
                assertThat(slow.log())
                        .contains("/dev/loop", "hangs or is very slow")
                        .doesNotContain(EVICTED);
                assertThat(slow.database().resolveSibling("changes/0000000002.changes"))
                        .exists();

                slow.pause();
                note("longest write during the eviction: " + write(healthy, 3, 100));
                slow.resume();
                note("longest write during the rejoin: " + write(healthy, 40, 100));
                assertThat(slow.log()).containsOnlyOnce(EVICTED);
            } finally {
                disk.heal();
            }
            cluster.await("the recovery in the log", () -> slow.log().contains("responds again"));
            cluster.awaitRecovery();
            assertThat(cluster.differencesOfDatabases()).isEmpty();
        }
    }

    /** Writes a file four times a second, and returns the longest time that this took. */
    private static Duration write(PmxcfsNode node, int times, int bytes) throws Exception {
        long longest = 0;
        for (int i = 0; i < times; i++) {
            long start = System.nanoTime();
            Files.write(node.path("file"), new byte[bytes]);
            longest = Math.max(longest, System.nanoTime() - start);
            Thread.sleep(250);
        }
        return Duration.ofNanos(longest);
    }
}
