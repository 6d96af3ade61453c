package org.quorate.system.files;

import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.ClusterNode;
import org.quorate.system.InteropTest;
import org.quorate.system.NodeImplementation;
import org.quorate.system.RingSettings;
import org.quorate.system.files.FilesSoak.Fault;

/**
 * Clients write, append, rename, lock and read through the mounts of all nodes during the faults of {@link FilesSoak}, and {@link
 * FilesChecker} checks their history. The seed is printed. {@code -Dinterop.seed=} repeats its faults, and {@code -Dinterop.seconds=} sets
 * the duration of each test.
 */
class FilesSoakTest extends InteropTest {
    private static final Duration LONG_RUN = Duration.ofMinutes(2);

    @BeforeAll
    static void requireDevices() {
        requireLoopDisk();
    }

    @Test
    void guaranteesHoldForHalfAMinute() throws Exception {
        soak("files-soak-short", Duration.ofSeconds(30), Fault.single(), List.of(QUORATE, QUORATE, QUORATE));
    }

    @Tag("soak")
    @Test
    void guaranteesHoldOnQuorate() throws Exception {
        soak("files-soak-quorate", LONG_RUN, EnumSet.allOf(Fault.class), List.of(QUORATE, QUORATE, QUORATE));
    }

    @Tag("soak")
    @Test
    void guaranteesHoldOnCorosync() throws Exception {
        soak("files-soak-corosync", LONG_RUN, EnumSet.allOf(Fault.class), List.of(REAL, REAL, REAL));
    }

    @Tag("soak")
    @Test
    void guaranteesHoldOnFiveNodesOfBothKinds() throws Exception {
        soak("files-soak-mixed", LONG_RUN, EnumSet.allOf(Fault.class), List.of(QUORATE, REAL, QUORATE, QUORATE, REAL));
    }

    /** Acknowledgements ride on the token only in a ring without corosync. */
    @Tag("soak")
    @Test
    void guaranteesHoldOnFiveQuorateNodes() throws Exception {
        soak("files-soak-five", LONG_RUN, EnumSet.allOf(Fault.class), Collections.nCopies(5, QUORATE));
    }

    private static void soak(String name, Duration usualLength, Set<Fault> faults, List<NodeImplementation> kinds)
            throws Exception {
        long seed = Long.getLong("interop.seed", new SplittableRandom().nextLong(1_000_000));
        Duration length = Duration.ofSeconds(Long.getLong("interop.seconds", usualLength.toSeconds()));
        note(name + ": seed " + seed + ", " + length.toSeconds() + " s");
        try (FilesCluster cluster = new FilesCluster(name, RingSettings.quick(), kinds)) {
            cluster.ring().nodes().forEach(ClusterNode::attachDisk);
            cluster.start();
            CheckedRounds rounds = new CheckedRounds(cluster, seed, line -> note(name + ": " + line));
            note(name + ": faults " + new FilesSoak(cluster, faults).run(rounds, length));
            rounds.finish();
        }
    }
}
