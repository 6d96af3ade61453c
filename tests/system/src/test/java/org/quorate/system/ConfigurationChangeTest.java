package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Changes {@code corosync.conf} through the mount, in a ring of three in which one node runs corosync. Each daemon
 * reads the local file that its pmxcfs maintains. A valid change reaches every node, an invalid one reaches none, and
 * one that breaks the ring is rolled back automatically.
 */
class ConfigurationChangeTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    /** This covers 20 s without quorum, the rollback of the file, and the formation of a new ring. */
    private static final Duration REVERTED = Duration.ofSeconds(90);

    private static final int GET_STATUS = 5;

    private static final List<Integer> IDS = List.of(1, 2, 3);

    /** This rule drops encrypted packets. The first payload byte of an unencrypted packet is knet's version. */
    private static final String ONLY_CLEAR_PACKETS = "meta l4proto udp @th,64,8 != 1 drop";

    private static final RingSettings RING =
            RingSettings.quick().with("token", "1500").withoutRecording();

    @BeforeAll
    static void aMountIsPossible() {
        requireMount();
    }

    @Test
    void goodOnesComeToAllAndOthersToNobody() throws IOException {
        play("configuration-change", false);
    }

    @Test
    @Tag("soak")
    void aChangeThatBreaksTheRingIsRolledBack() throws IOException {
        play("configuration-revert", true);
    }

    /** Node 1, which runs corosync, reads its old file at the reload because its pmxcfs is not running yet. */
    @Test
    void aNodeThatMissedTheReloadCatchesUp() throws IOException {
        try (Cluster cluster = Cluster.of("configuration-missed", RING, REAL, QUORATE, QUORATE)) {
            List<PmxcfsNode> files = onSharedFile(cluster, shared(cluster, RING, 1));
            List<PmxcfsNode> early = files.subList(1, 3);
            try {
                cluster.form();
                cluster.awaitRingOfAll(LIMIT);
                early.forEach(PmxcfsNode::start);
                awaitReady(early);
                change(early.getFirst(), shared(cluster, RING.with("token", "2000"), 2));
                await(
                        "node 2 to run with version 2",
                        LIMIT,
                        early,
                        () -> versionOfEngine(cluster.node(2)).endsWith(" = 2"));
                assertThat(versionOfEngine(cluster.node(1))).endsWith(" = 1");

                files.getFirst().start();

                await(
                        "node 1 to run with version 2",
                        LIMIT,
                        files,
                        () -> versionOfEngine(cluster.node(1)).endsWith(" = 2"));
                assertThat(files.getFirst().log()).contains("still runs with version 1");
            } finally {
                files.forEach(PmxcfsNode::close);
            }
        }
    }

    /** A writer whose machine already has the file does not reload, so it stands for one that dies before its reload. */
    @Test
    @Tag("soak")
    void theOthersLoadVotesThatTheirWriterDoesNotReload() throws IOException {
        RingSettings ring = RingSettings.steady().withoutRecording();
        try (Cluster cluster = Cluster.of("configuration-orphaned", ring, REAL, QUORATE, QUORATE)) {
            List<PmxcfsNode> files = onSharedFile(cluster, shared(cluster, ring, 1));
            try {
                cluster.form();
                cluster.awaitRingOfAll(LIMIT);
                files.forEach(PmxcfsNode::start);
                awaitReady(files);
                String next = shared(cluster, ring, 2).replace("name: node3", "name: node3\nquorum_votes: 2");
                Files.writeString(files.getLast().corosyncConf(), next);
                change(files.getLast(), next);

                for (ClusterNode node : cluster.nodes()) {
                    await(
                            node + " to run with version 2",
                            LIMIT,
                            files,
                            () -> versionOfEngine(node).endsWith(" = 2"));
                }
                assertThat(files).anyMatch(each -> each.log().contains("its writer has not reloaded"));
            } finally {
                files.forEach(PmxcfsNode::close);
            }
        }
    }

    /** Nodes 1 and 2 are a majority only by the new file, so node 2 has no quorum until it has received and loaded that. */
    @Test
    @Tag("soak")
    void aNodeWithoutQuorumByItsOldFileCatchesUp() throws IOException {
        RingSettings ring = RingSettings.patient().withoutRecording();
        try (Cluster cluster = Cluster.of("configuration-outdated", ring, QUORATE, QUORATE, QUORATE)) {
            String first = shared(cluster, ring, 1).replace("name: node3", "name: node3\nquorum_votes: 2");
            List<PmxcfsNode> files = onSharedFile(cluster, first);
            try {
                cluster.form();
                files.forEach(PmxcfsNode::start);
                awaitReady(files);
                cluster.faults().partition(List.of(List.of(1, 3), List.of(2)));
                cluster.awaitRing(LIMIT, 1, 3);
                await("node 1 to be writable", LIMIT, files, files.getFirst()::isWritable);
                // The reload takes quorum away until both nodes count the new votes, so a write after it could fail.
                Files.writeString(files.getFirst().path("word"), "kept");
                change(files.getFirst(), shared(cluster, ring, 2));

                cluster.faults().partition(List.of(List.of(1, 2), List.of(3)));
                cluster.awaitRing(LIMIT, 1, 2);

                await("node 2 to be writable", LIMIT, files, files.get(1)::isWritable);
                assertThat(versionOfEngine(cluster.node(2))).endsWith(" = 2");
                Files.writeString(files.get(1).path("answer"), "written");
                assertThat(files.get(1).path("word")).hasContent("kept");
                await(
                        "node 1 to have the answer",
                        LIMIT,
                        files,
                        () -> holds(files.getFirst().path("answer"), "written"));
            } finally {
                files.forEach(PmxcfsNode::close);
            }
        }
    }

    /** Gives all nodes the same corosync.conf, and returns their file systems, which are not started yet. */
    private static List<PmxcfsNode> onSharedFile(Cluster cluster, String text) throws IOException {
        for (ClusterNode node : cluster.nodes()) {
            Files.writeString(node.config(), text);
            Files.createSymbolicLink(node.directory().resolve("corosync.log"), Path.of("stdout"));
        }
        return cluster.nodes().stream().map(PmxcfsNode::onFileOf).toList();
    }

    private static void play(String name, boolean toTheEnd) throws IOException {
        try (Cluster cluster = Cluster.of(name, RING, REAL, QUORATE, QUORATE)) {
            String first = shared(cluster, RING, 1);
            List<PmxcfsNode> files = onSharedFile(cluster, first);
            try {
                cluster.form();
                LoggedMembership before = cluster.awaitRingOfAll(LIMIT);
                files.forEach(PmxcfsNode::start);
                awaitReady(files);

                String second = shared(cluster, RING.with("token", "2000"), 2);
                isTaken(cluster, files, files.get(1), Set.of(first), second, 2);
                isRefused(cluster, files, second);
                String fourth = shared(cluster, RING.with("token", "1500"), 4);
                // While the second version is still unconfirmed, the first remains the one to roll back to.
                isTaken(cluster, files, files.getFirst(), Set.of(first, second), fourth, 4);
                if (!toTheEnd) {
                    return;
                }
                isKept(files, 4);
                isWithdrawnIfOneRefuses(cluster, files, fourth);
                for (ClusterNode node : cluster.nodes()) {
                    assertThat(MembershipAssertions.after(node, before))
                            .as("%s", node)
                            .isEmpty();
                }
                isRevertedByItself(cluster, files, fourth);
                String seventh = shared(cluster, RING.with("token", "1800"), 7);
                isTaken(cluster, files, files.get(2), Set.of(fourth), seventh, 7);
            } finally {
                files.forEach(PmxcfsNode::close);
            }
        }
    }

    /** Returns one corosync.conf for all nodes. Their own files are distinguished by process or by node id. */
    private static String shared(Cluster cluster, RingSettings settings, int version) {
        String common = cluster.node(1).directory().toString();
        return settings.with("config_version", Integer.toString(version))
                .text(IDS, common)
                .replace(common + "/corosync.log", "/proc/self/fd/1");
    }

    /** Waits until all nodes are writable, and each has received the others' verdicts on the current file. */
    private static void awaitReady(List<PmxcfsNode> files) {
        for (PmxcfsNode each : files) {
            await(each + " to be writable", LIMIT, files, each::isWritable);
            await(
                    each + " to have the verdicts of all nodes",
                    LIMIT,
                    files,
                    () -> each.lines(".version").stream()
                                    .filter(line -> line.contains("\"corosync-conf\": "))
                                    .count()
                            == files.size());
        }
    }

    private static void change(PmxcfsNode on, String text) throws IOException {
        Files.writeString(on.path("corosync.conf.new"), text);
        Files.move(on.path("corosync.conf.new"), on.path("corosync.conf"), StandardCopyOption.REPLACE_EXISTING);
    }

    private static String versionOfEngine(ClusterNode node) {
        return node.run("corosync-cmapctl", "-g", "totem.config_version")
                .stdout()
                .strip();
    }

    private static Path beside(PmxcfsNode node, String suffix) {
        return node.corosyncConf().resolveSibling("corosync.conf" + suffix);
    }

    private static void isTaken(
            Cluster cluster, List<PmxcfsNode> files, PmxcfsNode on, Set<String> before, String text, int version)
            throws IOException {
        change(on, text);
        assertThat(versionOfEngine(cluster.node(files.indexOf(on) + 1)))
                .as("as soon as the rename has returned")
                .isEqualTo("totem.config_version (u64) = " + version);
        for (PmxcfsNode each : files) {
            await(each + " to write version " + version, LIMIT, files, () -> holds(each.corosyncConf(), text));
            assertThat(Files.readString(beside(each, ".last-good"))).isIn(before);
            await(
                    each + " to remove its rolled-back file",
                    LIMIT,
                    files,
                    () -> Files.notExists(beside(each, ".taken-back")));
        }
        for (ClusterNode node : cluster.nodes()) {
            String expected = "totem.config_version (u64) = " + version;
            await(
                    node + " to run with version " + version,
                    LIMIT,
                    files,
                    () -> versionOfEngine(node).equals(expected));
        }
        assertThat(cluster.areOneRing(IDS)).as(cluster.describe()).isTrue();
    }

    /**
     * Waits until each node announces that it keeps this version, which it does after the ring has run with it for a
     * minute.
     */
    private static void isKept(List<PmxcfsNode> files, int version) {
        for (PmxcfsNode told : files) {
            StatusClient asked = files.getLast().statusClient();
            await(
                    told + " to keep version " + version,
                    REVERTED,
                    files,
                    () -> asked.askOne(GET_STATUS, StatusClient.name("corosync-conf"), StatusClient.name(told.name()))
                            .text()
                            .matches(version + " [0-9a-f]{8} kept"));
        }
    }

    private static void isRefused(Cluster cluster, List<PmxcfsNode> files, String before) throws IOException {
        change(files.getLast(), shared(cluster, RING.with("token", "5"), 3));
        for (PmxcfsNode each : files) {
            await(
                    each + " to refuse version 3",
                    LIMIT,
                    files,
                    () -> each.log()
                            .contains("[dcdb] crit: corosync.conf version 3 was not installed, and '"
                                    + each.corosyncConf()
                                    + "' is unchanged: parse error in config: The token timeout parameter (5 ms) may not"
                                    + " be less than (30 ms)."));
        }
        // This is longer than the node that made the change waits for the others.
        Deadline.seconds(7).elapse();
        for (PmxcfsNode each : files) {
            assertThat(each.corosyncConf()).hasContent(before);
            assertThat(each.isWritable()).isTrue();
        }
        for (ClusterNode node : cluster.nodes()) {
            assertThat(versionOfEngine(node)).endsWith(" = 2");
        }
    }

    /** The corosync node has its own {@code /dev/shm}, so it lacks the key file. */
    private static void isWithdrawnIfOneRefuses(Cluster cluster, List<PmxcfsNode> files, String before)
            throws IOException {
        Path key =
                Path.of("/dev/shm", "quorate-interop-" + ProcessHandle.current().pid());
        Files.write(key, Cluster.authkey(1));
        try {
            String encrypted = shared(cluster, RING.withCrypto("nss", "aes256", "sha256"), 5)
                    .replaceFirst("keyfile: .*", "keyfile: " + key);
            change(files.getLast(), encrypted);
            for (PmxcfsNode each : files) {
                String reason = "Could not open " + key + ": No such file or directory (to fix: ";
                String said = each == files.getFirst() ? "is unchanged: " : "node1 rejected it: ";
                await(
                        each + " to reject version 5",
                        LIMIT,
                        files,
                        () -> each.log().contains(said + reason));
            }
            Deadline.seconds(7).elapse();
            for (PmxcfsNode each : files) {
                assertThat(each.corosyncConf()).hasContent(before);
            }
            for (ClusterNode node : cluster.nodes()) {
                assertThat(versionOfEngine(node)).endsWith(" = 4");
            }
        } finally {
            Files.delete(key);
        }
    }

    private static void isRevertedByItself(Cluster cluster, List<PmxcfsNode> files, String before) throws IOException {
        for (ClusterNode node : cluster.nodes()) {
            node.namespace().filterInput(List.of(ONLY_CLEAR_PACKETS));
        }
        String breaking = shared(cluster, RING.withCrypto("nss", "aes256", "sha256"), 6);
        change(files.getFirst(), breaking);
        for (ClusterNode node : cluster.nodes()) {
            await(node + " to lose quorum", LIMIT, files, () -> !node.isQuorate());
        }
        for (PmxcfsNode each : files) {
            await(
                    each + " to roll back version 6",
                    REVERTED,
                    files,
                    () -> each.log().contains("[dcdb] crit: quorum was lost with corosync.conf version 6"));
            await(each + " to have version 4 again", LIMIT, files, () -> holds(each.corosyncConf(), before));
            assertThat(beside(each, ".taken-back")).hasContent(breaking);
        }
        cluster.awaitRingOfAll(REVERTED);
        for (PmxcfsNode each : files) {
            await(each + " to be writable again", LIMIT, files, each::isWritable);
            assertThat(each.corosyncConf()).hasContent(before);
            assertThat(each.path("corosync.conf"))
                    .as("the rollback does not touch the file in the mount")
                    .hasContent(breaking);
        }
        for (ClusterNode node : cluster.nodes()) {
            assertThat(versionOfEngine(node)).endsWith(" = 4");
        }
    }
}
