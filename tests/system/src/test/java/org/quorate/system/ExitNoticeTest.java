package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the exit notice of docs/internals/failure-detection.md with real processes. Node 3 is the one that exits. The token
 * timeout is longer than any wait here, so only its notice can cause a ring without node 3.
 */
class ExitNoticeTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final String REASON = "node 3 has exited, as its machine reports.";
    private static final Path SCRIPT =
            Path.of("../../daemons/daemon/src/main/resources/org/quorate/daemon/exit-watcher.pl");

    /** Binds a UDP port, and keeps it in the background while a file exists, for two minutes at most. */
    private static final String HOLD_PORT = """
            use IO::Socket::INET;
            my $socket = IO::Socket::INET->new(Proto => 'udp', LocalAddr => $ARGV[0]) or die $@;
            exit if fork;
            close STDOUT;
            close STDERR;
            alarm 120;
            select undef, undef, undef, 0.05 while -e $ARGV[1];
            """;

    private static final RingSettings RING = RingSettings.quick()
            .withCrypto("nss", "aes256", "sha256")
            .with("token", "60000")
            .with("token_retransmit", "1000")
            .with("hold", "200")
            // An overloaded machine must not take a link down.
            .withHeartbeats(400, 30_000);

    @Test
    void aKilledDaemonIsEvictedAndItsNoticeDoesNotEvictTheNextOne() throws IOException {
        try (Cluster cluster = Cluster.of("exit-notice", RING, QUORATE, QUORATE, QUORATE)) {
            form(cluster);
            List<CpgClient> survivors = cluster.joinGroup("exit", 1, 2);
            survivors.forEach(client -> client.send(200, List.of(20, 3000), 200));
            List<byte[]> captured = notice(cluster);

            cluster.node(3).kill();

            cluster.awaitRing(LIMIT, 1, 2);
            DeliveryAssertions.awaitDelivered(survivors, 400, LIMIT);
            DeliveryAssertions.assertEqual(survivors);
            assertThat(cluster.nodes().stream().flatMap(node -> node.log().linesWith("A processor failed")))
                    .isNotEmpty()
                    .allMatch(line -> line.endsWith(REASON));

            cluster.node(3).loseState();
            cluster.node(3).start();
            LoggedMembership again = cluster.awaitRingOfAll(LIMIT);
            replay(cluster, captured);
            assertUnchanged(cluster, again);
        }
    }

    /** A killed thread needs the CPU to exit, and the notice waits for the last one. Under SCHED_IDLE that takes seconds on a busy machine. */
    @Test
    void noThreadOfTheDaemonHasTheIdlePolicy() {
        try (Cluster cluster = Cluster.of("exit-notice-policy", RING, QUORATE)) {
            cluster.form();
            String policies = ExternalCommand.of(
                            "chrt",
                            "--all-tasks",
                            "--pid",
                            Long.toString(cluster.node(1).pid()))
                    .output();
            assertThat(policies).contains("SCHED_OTHER").doesNotContain("SCHED_IDLE");
        }
    }

    /** corosync would start its consensus timeout at the notice, and so could evict a node that is cut off too early. */
    @Test
    void thereIsNoNoticeWhileAMemberRunsCorosync() {
        try (Cluster cluster = Cluster.of("exit-notice-mixed", RING, NodeImplementation.REAL, QUORATE, QUORATE)) {
            form(cluster);
            assertThat(noticeFile(cluster)).isEmptyFile();

            cluster.node(1).shutDown();
            cluster.awaitRing(LIMIT, 2, 3);
            cluster.node(3).kill();
            cluster.awaitRing(LIMIT, 2);
        }
    }

    @Test
    @Tag("soak")
    void aSocketThatOpensLateIsAddedToTheNotice() throws IOException {
        try (Cluster cluster = Cluster.of("exit-notice-late", RING.withLinks(2), QUORATE, QUORATE, QUORATE)) {
            Path held = Files.createFile(cluster.node(3).directory().resolve("port-held"));
            cluster.node(3)
                    .namespace()
                    .command("perl", "-e", HOLD_PORT, TestNetworkNamespace.address(3, 1) + ":5406", held.toString())
                    .output();
            LoggedMembership ring = form(cluster);
            assertThat(Files.readAllLines(noticeFile(cluster))).hasSize(4);

            Files.delete(held);
            cluster.awaitLinks(LIMIT, List.of(0, 1));

            assertThat(Files.readAllLines(noticeFile(cluster))).hasSize(8);
            assertUnchanged(cluster, ring);
        }
    }

    /** The ring sequence numbers start over, so only the incarnation distinguishes the old notice from a new one. */
    @Tag("soak")
    @Test
    void aReplayIsIgnoredAfterAllStateWasWiped() throws IOException {
        try (Cluster cluster = Cluster.of("exit-notice-wiped", RING, QUORATE, QUORATE, QUORATE)) {
            form(cluster);
            for (int i = 0; i < 3; i++) {
                long seq = cluster.awaitRingOfAll(LIMIT).seq();
                forceGather(cluster.node(3));
                Deadline.in(LIMIT)
                        .await("a new ring", () -> cluster.awaitRingOfAll(LIMIT).seq() > seq);
            }
            long oldSeq = cluster.awaitRingOfAll(LIMIT).seq();
            List<byte[]> captured = notice(cluster);
            for (ClusterNode node : cluster.nodes()) {
                node.shutDown();
                node.loseState();
                Files.delete(node.directory().resolve("corosync.log"));
            }
            LoggedMembership fresh = form(cluster);
            assertThat(fresh.seq()).isLessThanOrEqualTo(oldSeq);

            replay(cluster, captured);

            assertUnchanged(cluster, fresh);
        }
    }

    /** Node 2 is suspended, which keeps node 1 in the gather state. */
    @Tag("soak")
    @Test
    void aReplayIsIgnoredDuringAGather() throws IOException {
        try (Cluster cluster = Cluster.of("exit-notice-gather", RING, QUORATE, QUORATE, QUORATE)) {
            form(cluster);
            List<byte[]> captured = notice(cluster);
            cluster.node(3).kill();
            cluster.awaitRing(LIMIT, 1, 2);
            cluster.node(3).start();
            LoggedMembership again = cluster.awaitRingOfAll(LIMIT);
            cluster.awaitLinks(LIMIT, List.of(0));

            cluster.node(2).pause();
            forceGather(cluster.node(1));
            assertThat(cluster.faults().inject(3, 1, captured)).isEqualTo(captured.size());
            cluster.node(2).resume();

            Deadline.in(LIMIT)
                    .await("a new ring", () -> cluster.awaitRingOfAll(LIMIT).seq() > again.seq());
            assertThat(MembershipAssertions.after(cluster.node(1), again))
                    .allMatch(ring -> ring.members().contains(3));
        }
    }

    @Test
    void nothingIsSentWhileTheDaemonLivesAndAReloadedKeyIsUsed() throws IOException {
        try (Cluster cluster = Cluster.of("exit-notice-alive", RING.withDebug(), QUORATE, QUORATE, QUORATE)) {
            LoggedMembership before = form(cluster);
            ClusterNode node = cluster.node(3);
            Path file = noticeFile(cluster);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            String notice = Files.readString(file);

            node.pause();
            assertThat(sendNow(node, file).stderr()).isEmpty();
            Path unlocked = Files.writeString(file.resolveSibling("copy.exit"), notice);
            assertThat(sendNow(node, unlocked).stderr()).contains("not sent (a running daemon is using the port)");
            node.resume();
            assertThat(new ExternalCommand(node.daemonCommand()).run().succeeded())
                    .isFalse();
            assertThat(node.log().linesWith("Another Corosync instance is already running"))
                    .hasSize(1);
            assertThat(file).hasContent(notice);
            assertUnchanged(cluster, before);

            cluster.rewriteAll(RING.withDebug(), Cluster.authkey(2));
            assertThat(node.run("corosync-cfgtool", "-R").succeeded()).isTrue();
            Deadline.in(LIMIT)
                    .await(
                            "the old key to be gone",
                            () -> cluster.nodes().stream()
                                    .allMatch(each -> each.log()
                                                    .linesWith("Crypto reconfiguration phase 2")
                                                    .count()
                                            == 1));

            // This imitates 'systemctl kill' followed by ExecStopPost=.
            node.killWatcher();
            Deadline.in(LIMIT)
                    .await(
                            "a warning",
                            () -> node.log()
                                            .linesWith("The exit watcher has exited")
                                            .count()
                                    == 1);
            node.kill();
            assertThat(sendNow(node, file).stderr()).isEmpty();
            cluster.awaitRing(LIMIT, 1, 2);
            assertThat(file).isEmptyFile();

            List<ProcessHandle> watchers = ProcessHandle.of(cluster.node(2).pid())
                    .orElseThrow()
                    .children()
                    .toList();
            cluster.node(2).shutDown();
            assertThat(cluster.node(2).directory().resolve("pid.exit")).doesNotExist();
            assertThat(watchers).hasSize(1);
            Deadline.in(LIMIT)
                    .await(
                            "the watcher to exit",
                            () -> watchers.getFirst().info().command().isEmpty());
        }
    }

    /** Prints how long the survivors take. {@code -Dinterop.kills} sets the number of kills, 20 by default. */
    @Tag("soak")
    @Test
    void everyKillUnderLoadIsAnnounced() {
        try (Cluster cluster = Cluster.of("exit-notice-often", RING.withLinks(2), QUORATE, QUORATE, QUORATE)) {
            form(cluster);
            cluster.joinGroup("exit", 1, 2).forEach(client -> client.send(1_000_000, List.of(20, 3000), 200));
            StringBuilder times = new StringBuilder();
            for (int kills = Integer.getInteger("interop.kills", 20); kills > 0; kills--) {
                long killedMillis = System.currentTimeMillis();
                cluster.node(3).kill();
                times.append(' ').append(cluster.awaitRing(LIMIT, 1, 2).formedMillis() - killedMillis);
                cluster.node(3).start();
                cluster.awaitRingOfAll(LIMIT);
            }
            System.out.println("[interop] ms from kill -9 to the new ring:" + times);
        }
    }

    /**
     * Starts the nodes one at a time, because corosync waits for a token timeout if a third node appears while it
     * commits to a second.
     */
    private static LoggedMembership form(Cluster cluster) {
        cluster.node(1).start();
        cluster.node(2).start();
        cluster.awaitRing(LIMIT, 1, 2);
        cluster.node(3).start();
        cluster.awaitRingOfAll(LIMIT);
        cluster.nodes().forEach(ClusterNode::awaitTakesClients);
        return cluster.awaitRingOfAll(LIMIT);
    }

    private static Path noticeFile(Cluster cluster) {
        return cluster.node(3).directory().resolve("pid.exit");
    }

    /**
     * Returns the datagrams of the notice as they appear on the wire: the ping and the leave message, which are the
     * same for both peers.
     */
    private static List<byte[]> notice(Cluster cluster) throws IOException {
        List<String> lines = Files.readAllLines(noticeFile(cluster));
        assertThat(lines).hasSize(4);
        return lines.stream()
                .limit(2)
                .map(line -> HexFormat.of().parseHex(line.split(" ", -1)[2]))
                .toList();
    }

    private static ExternalCommand.Outcome sendNow(ClusterNode node, Path file) {
        return node.run("perl", SCRIPT.toAbsolutePath().toString(), "now", file.toString());
    }

    private static void replay(Cluster cluster, List<byte[]> captured) {
        cluster.awaitLinks(LIMIT, List.of(0));
        for (int peer = 1; peer <= 2; peer++) {
            assertThat(cluster.faults().inject(3, peer, captured)).isEqualTo(captured.size());
        }
    }

    private static void forceGather(ClusterNode node) {
        String value = Long.toString(System.nanoTime());
        assertThat(node.run("corosync-cmapctl", "-s", "runtime.force_gather", "str", value)
                        .succeeded())
                .isTrue();
    }

    /**
     * Asserts that the ring has not changed. Once a message of node 3 has reached all nodes, they have read all earlier
     * packets from its address.
     */
    private static void assertUnchanged(Cluster cluster, LoggedMembership ring) {
        List<CpgClient> clients = cluster.joinGroup("unchanged", 1, 2, 3);
        clients.getLast().send(1, List.of(20), 0);
        DeliveryAssertions.awaitDelivered(clients, 1, LIMIT);
        cluster.nodes()
                .forEach(node ->
                        assertThat(MembershipAssertions.after(node, ring)).isEmpty());
    }
}
