package org.quorate.system.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.daemon.DaemonReplay;
import org.quorate.engine.NodeInput;
import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.Recording;
import org.quorate.engine.recording.RecordingRedactor;
import org.quorate.engine.recording.Replay;
import org.quorate.engine.recording.ReplayWatcher;
import org.quorate.system.InteropTest;
import org.quorate.system.LoopDisk;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.QuorateNode;
import org.quorate.system.RingSettings;

/** The pmxcfs of node 2 stops responding. Node 1 soon writes again, and node 2 later catches up without losing quorum. */
@Tag("soak")
class PmxcfsEvictionTest extends InteropTest {
    private static final RingSettings TWO_NODES = RingSettings.steady().withQuorum("two_node", "1");
    private static final String SECRET = "confidential-";

    /** The protocol needs up to 3 s. The rest is for a loaded machine. */
    private static final Duration WRITE_LIMIT = Duration.ofSeconds(6);

    private int writes;

    @BeforeAll
    static void requireFuse() {
        requireMount();
    }

    @Test
    void oneOfTwoIsStoppedRepeatedly() throws Exception {
        try (FilesCluster cluster = new FilesCluster("evict-two", TWO_NODES, List.of(QUORATE, QUORATE))) {
            cluster.start();
            PmxcfsNode sick = cluster.mount(2).process();
            for (int i = 0; i < 3; i++) {
                sick.pause();
                assertWrites(cluster);
                sick.resume();
                assertCatchesUp(cluster);
            }
            assertThat(cluster.ring().node(2).log().linesWith("Evicting pmxcfs"))
                    .hasSize(3);
            assertReplaysWithoutPayloads((QuorateNode) cluster.ring().node(2));
            assertThat(cluster.differencesOfDatabases()).isEmpty();
        }
    }

    @Test
    void oneOfThreeIsStoppedWhileAnotherLeaves() throws Exception {
        try (FilesCluster cluster =
                new FilesCluster("evict-three", RingSettings.steady(), List.of(QUORATE, QUORATE, QUORATE))) {
            cluster.start();
            cluster.mount(2).process().pause();
            assertWrites(cluster);
            cluster.ring().node(3).shutDown();
            assertWrites(cluster);
            cluster.ring().node(2).log().awaitLine("Evicting pmxcfs");
            cluster.mount(2).process().resume();
            assertCatchesUp(cluster);
        }
    }

    @Test
    void onCorosyncAProcessWhoseDiskHangsLeavesByItself() throws Exception {
        requireLoopDisk();
        try (FilesCluster cluster = new FilesCluster("evict-corosync", TWO_NODES, List.of(REAL, REAL))) {
            LoopDisk disk = cluster.ring().node(2).attachDisk();
            cluster.start();
            // The next append to a log has to read its last page.
            disk.dropCaches();
            disk.hang(Duration.ofSeconds(30));
            assertWrites(cluster);
            disk.heal();
            assertCatchesUp(cluster);
            assertThat(cluster.mount(2).process().log()).contains("has been blocked for 2 s");
            assertThat(cluster.differencesOfDatabases()).isEmpty();
        }
    }

    private void assertWrites(FilesCluster cluster) throws IOException {
        String name = SECRET + ++writes;
        long start = System.nanoTime();
        Files.writeString(cluster.mount(1).process().path(name), name);
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        note(cluster.directory().getFileName() + ": write " + writes + " took " + took.toMillis() + " ms");
        assertThat(took).isLessThan(WRITE_LIMIT);
    }

    private void assertCatchesUp(FilesCluster cluster) throws IOException {
        PmxcfsNode sick = cluster.mount(2).process();
        // This write races with the backlog, and must succeed at the first attempt.
        Files.writeString(sick.path("back-" + writes), "yes");
        assertThat(sick.path(SECRET + writes)).hasContent(SECRET + writes);
        cluster.await("the status group to be rejoined", () -> cluster.areQuorateTogether(List.of(1, 2)));
        assertThat(sick.log()).doesNotContain("node lost quorum", "cpg_");
    }

    private static void assertReplaysWithoutPayloads(QuorateNode node) throws IOException, DamagedRecordingException {
        Recording recording = Recording.read(Files.readAllBytes(node.record()));
        RecordingRedactor.Result result = DaemonReplay.withoutPayloads(recording);
        assertThat(result).isInstanceOf(RecordingRedactor.Result.Copy.class);
        Recording copy = ((RecordingRedactor.Result.Copy) result).recording();
        assertThat(DaemonReplay.run(copy, ReplayWatcher.NONE))
                .isEqualTo(new Replay.Outcome.Identical(recording.inputs()));
        assertThat(hasSecret(recording)).isTrue();
        assertThat(hasSecret(copy)).isFalse();
    }

    private static boolean hasSecret(Recording recording) throws DamagedRecordingException {
        StringBuilder all = new StringBuilder();
        recording.visit(input -> {
            if (input.input() instanceof NodeInput.Datagram datagram) {
                all.append(new String(datagram.content(), ISO_8859_1));
            } else if (input.input() instanceof NodeInput.ClientRequest request) {
                all.append(new String(request.message(), ISO_8859_1));
            }
            return true;
        });
        return all.indexOf(SECRET) >= 0;
    }
}
