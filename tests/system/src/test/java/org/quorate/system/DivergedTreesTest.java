package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.quorate.pmxcfs.store.ConflictFile;

/**
 * Makes the databases of three nodes diverge through local mode, lowered expected votes or a restore. The correct side
 * wins, the other side's files are kept, and {@code quorate fs conflicts} restores its changes. The tests share one
 * cluster, because starting it takes longest.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // The fields are set in startCluster.
class DivergedTreesTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final RingSettings RING = RingSettings.patient();

    private static final String CONF = "totem {\n  cluster_name: diverged\n  config_version: 7\n}\n";
    private static final String GUESTS = "nodes/node1/qemu-server";

    private Cluster cluster;
    private List<PmxcfsNode> files = List.of();
    private PmxcfsNode one;
    private PmxcfsNode two;
    private PmxcfsNode three;
    private int barriers;

    @BeforeAll
    void startCluster() throws IOException {
        requireMount();
        cluster = Cluster.of("diverged", RING, QUORATE, QUORATE, QUORATE);
        files = cluster.nodes().stream().map(PmxcfsNode::new).toList();
        one = files.get(0);
        two = files.get(1);
        three = files.get(2);
        cluster.form();
        files.parallelStream().forEach(each -> each.start(CONF));
        awaitEqualTrees();
        Files.createDirectories(one.path(GUESTS));
    }

    @AfterAll
    void stopCluster() {
        files.forEach(PmxcfsNode::close);
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void startWithoutKeptTrees() throws IOException {
        awaitEqualTrees();
        for (PmxcfsNode each : files) {
            for (ConflictFile kept : ConflictFile.list(each.database())) {
                kept.delete();
            }
        }
    }

    @Test
    void theQuorumsGuestSurvivesMoreChangesInLocalMode() throws IOException {
        stop(three);
        three.startInLocalMode();
        List<String> local = writeFiles(three, "local", 5);
        write(one, GUESTS + "/100.conf");

        stop(three);
        three.start();

        awaitEqualTrees();
        assertOnAllNodes(List.of(GUESTS + "/100.conf"), local);
        assertKeptOnlyOn(three);
        assertThat(three.log()).contains("quorate fs conflicts");
        String listed = three.fs("conflicts");
        local.forEach(name -> assertThat(listed).contains("created    unchanged  yes       " + name + "\n"));
        assertThat(listed).contains("unchanged  created    if named  " + GUESTS + "/100.conf\n");

        assertThat(three.fs("conflicts", "--restore")).contains("5 changes made");
        awaitEqualTrees();
        assertOnAllNodes(local, List.of());
        assertOnAllNodes(List.of(GUESTS + "/100.conf"), List.of());
    }

    @Test
    @Tag("soak")
    void aRepairInLocalModeSurvivesIfNobodyElseWrote() throws IOException {
        stop(three);
        three.startInLocalMode();
        write(three, "repaired");

        stop(three);
        three.start();

        // Nobody may write before the merge, because the repair would then lose.
        await("all nodes to have the repair", () -> allHave("repaired"));
        assertKeptOnlyOn();
    }

    @Test
    void theQuorumsGuestSurvivesMoreChangesUnderLoweredVotes() throws IOException {
        partition(List.of(List.of(1, 2), List.of(3)));
        cluster.node(3).setExpectedVotes(1);
        List<String> forced = writeFiles(three, "forced", 5);
        write(one, GUESTS + "/101.conf");

        heal();

        assertOnAllNodes(List.of(GUESTS + "/101.conf"), forced);
        assertKeptOnlyOn(three);
        assertThat(three.fs("conflicts", "--restore")).contains("5 changes made");
        awaitEqualTrees();
        assertOnAllNodes(forced, List.of());
        assertOnAllNodes(List.of(GUESTS + "/101.conf"), List.of());
    }

    @Test
    @Tag("soak")
    void withLoweredVotesOnBothSidesTheSideWithFewerChangesIsKept() throws IOException {
        partition(List.of(List.of(1), List.of(2), List.of(3)));
        cluster.node(1).setExpectedVotes(1);
        cluster.node(3).setExpectedVotes(1);
        List<String> fewer = writeFiles(one, "fewer", 1);
        List<String> more = writeFiles(three, "more", 5);

        // Node 2 rejoins last. If it met one side first, those two would be a majority, whose database wins whatever
        // its size.
        partition(List.of(List.of(1, 3), List.of(2)));
        await("node 1 to have the other side's tree", () -> holds(one.path(more.getLast()), more.getLast()));
        heal();

        assertOnAllNodes(more, fewer);
        assertKeptOnlyOn(one);
        assertThat(one.fs("conflicts", "--restore")).contains("1 change made");
        awaitEqualTrees();
        assertOnAllNodes(fewer, List.of());
        assertOnAllNodes(more, List.of());
    }

    @Test
    void anIntendedRestoreWinsAndTheQuorumsTreeIsKept() throws IOException {
        Path backup = three.database().resolveSibling("backup.db");
        write(three, "backed-up");
        three.fs("backup", backup.toString());
        write(one, "after-backup");
        awaitEqualTrees();
        Files.writeString(one.path("backed-up"), "changed after the backup");
        awaitEqualTrees();
        stop(three);

        String database = three.database().toString();
        quorate("fs", "restore", "--database", database, "--newer-than", "100000", backup.toString());
        three.start();

        awaitEqualTrees();
        assertOnAllNodes(List.of("backed-up"), List.of("after-backup"));
        assertKeptOnlyOn(one, two);
        one.fs("conflicts", "--restore", "after-backup");
        awaitEqualTrees();
        assertOnAllNodes(List.of("backed-up", "after-backup"), List.of());
    }

    private void await(String what, BooleanSupplier condition) {
        await(what, LIMIT, files, condition);
    }

    private static void stop(PmxcfsNode node) {
        assertThat(node.stop()).as(node.log()).isZero();
    }

    /** Writes a file whose content is its name, as soon as the node may write. */
    private void write(PmxcfsNode node, String name) {
        await(node + " to write " + name, () -> {
            try {
                Files.writeString(node.path(name), name);
                return true;
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    private List<String> writeFiles(PmxcfsNode node, String prefix, int count) {
        List<String> names =
                IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).toList();
        names.forEach(name -> write(node, name));
        return names;
    }

    private boolean allHave(String name) {
        return files.stream().allMatch(each -> holds(each.path(name), name));
    }

    /**
     * Waits until all nodes have the same files. A write on node 3 returns only after that node has merged, and a node
     * that has this write has all earlier ones.
     */
    private void awaitEqualTrees() {
        String name = "barrier" + ++barriers;
        await("all nodes to have " + name, () -> {
            write(three, name);
            return Deadline.seconds(2).isMetBy(() -> allHave(name));
        });
    }

    private void partition(List<List<Integer>> sides) {
        cluster.faults().partition(sides);
        sides.forEach(side -> cluster.awaitRing(
                LIMIT, side.stream().mapToInt(Integer::intValue).toArray()));
    }

    private void heal() {
        cluster.healAndAwaitRingOfAll(LIMIT);
        cluster.node(1).setExpectedVotes(files.size());
        awaitEqualTrees();
    }

    private void assertOnAllNodes(List<String> present, List<String> absent) {
        for (PmxcfsNode each : files) {
            present.forEach(name -> assertThat(each.path(name)).as(each::log).hasContent(name));
            absent.forEach(name -> assertThat(each.path(name)).as(each::log).doesNotExist());
        }
    }

    private void assertKeptOnlyOn(PmxcfsNode... losers) throws IOException {
        for (PmxcfsNode each : files) {
            assertThat(ConflictFile.list(each.database()))
                    .as(() -> "saved trees of " + each + ":\n" + each.log())
                    .hasSize(List.of(losers).contains(each) ? 1 : 0);
        }
    }

    private static String quorate(String... words) {
        return new ExternalCommand(JavaCommand.quorate(words)).output();
    }
}
