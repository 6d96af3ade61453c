package org.quorate.system.files;

import static org.quorate.system.NetworkCut.CANNOT_RECEIVE;
import static org.quorate.system.NetworkCut.CANNOT_SEND;
import static org.quorate.system.NetworkCut.DROP;
import static org.quorate.system.NetworkCut.REJECT;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.InteropTest;
import org.quorate.system.NetworkCut;
import org.quorate.system.NodeImplementation;
import org.quorate.system.RingSettings;

/**
 * Repeatedly cuts one node off, with writes and locks on both sides before, during and after each cut, and has
 * {@link FilesChecker} check each partition. A cut lasts until the node has lost quorum and the others have evicted it.
 * The seed is printed. {@code -Dinterop.seed=} repeats its cuts, and {@code -Dinterop.partitions=} sets their number.
 * The tests can run at the same time in separate JVMs.
 */
class PartitionTest extends InteropTest {
    private static final int LONG_RUN = 12;

    /** If a loaded machine misses this token timeout, the ring changes once more, which the guarantees have to survive as well. */
    private static final RingSettings RING =
            RingSettings.quick().with("token", "600").withoutRecording();

    private static final RingSettings RING_WITH_QDEVICE = RING.withQuorumDevice(1000);
    private static final List<NetworkCut> CUTS = List.of(DROP, REJECT, DROP, CANNOT_SEND, DROP, CANNOT_RECEIVE);

    @BeforeAll
    static void aMountIsPossible() {
        requireMount();
    }

    @Test
    void onARingOfBothKinds() throws Exception {
        partition("partitions-mixed", 2, RING, List.of(REAL, QUORATE, QUORATE));
    }

    @Tag("soak")
    @Test
    void onQuorate() throws Exception {
        partition("partitions-quorate", LONG_RUN, RING, List.of(QUORATE, QUORATE, QUORATE));
    }

    @Tag("soak")
    @Test
    void onCorosync() throws Exception {
        partition("partitions-corosync", LONG_RUN, RING, List.of(REAL, REAL, REAL));
    }

    /** Quorum is three of four votes, so the two remaining nodes need the QDevice. */
    @Tag("soak")
    @Test
    void behindAQdevice() throws Exception {
        partition("partitions-qdevice", LONG_RUN, RING_WITH_QDEVICE, List.of(QUORATE, QUORATE, QUORATE));
    }

    /** A single node continues, so it must have every change that the other one acknowledged. */
    @Tag("soak")
    @Test
    void onTwoNodesBehindAQdevice() throws Exception {
        partition("partitions-two-nodes", LONG_RUN, RING_WITH_QDEVICE, List.of(QUORATE, QUORATE));
    }

    private static void partition(String name, int usualCount, RingSettings settings, List<NodeImplementation> kinds)
            throws Exception {
        long seed = Long.getLong("interop.seed", new SplittableRandom().nextLong(1_000_000));
        int count = Integer.getInteger("interop.partitions", usualCount);
        note(name + ": seed " + seed + ", " + count + " partitions");
        try (FilesCluster cluster = new FilesCluster(name, settings, kinds)) {
            cluster.start();
            CheckedRounds rounds = new CheckedRounds(cluster, seed, line -> note(name + ": " + line));
            long begin = System.nanoTime();
            for (int i = 0; i < count; i++) {
                NetworkCut cut = CUTS.get(i % CUTS.size());
                rounds.run(round -> partitionOnce(cluster, round, cut));
            }
            note(name + ": took " + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
            rounds.finish();
        }
    }

    private static void partitionOnce(FilesCluster cluster, FileWorkloadRound round, NetworkCut cut) {
        List<Integer> minority = round.someNodes(1);
        List<Integer> majority = round.nodesBut(minority);
        round.pass(100, 250);
        round.partition(minority, cut, () -> {
            cluster.await(
                    majority + " to continue without " + minority + ", and that node to lose quorum, after " + cut,
                    () -> !cluster.isQuorate(minority.getFirst()) && cluster.areQuorateTogether(majority));
            round.note("only the majority has quorum");
            round.probe(minority);
            round.pass(100, 250);
        });
        round.pass(150, 300);
    }
}
