package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.client.FencingToken;

/** The examples in docs/java/examples work as documented, on a ring of corosync and Quorate nodes. */
class ExamplesTest extends InteropTest {
    private static final Duration CHANGE = Duration.ofSeconds(60);

    @Test
    @Tag("soak")
    void theCounterIsTheSameEverywhereAndCountsWithQuorumOnly() {
        try (Cluster cluster = Cluster.of("example-counter", RingSettings.patient(), QUORATE, REAL, QUORATE)) {
            cluster.form();
            try (ExampleProcess first = ExampleProcess.start(cluster.node(1), "ReplicatedCounter");
                    ExampleProcess second = ExampleProcess.start(cluster.node(2), "ReplicatedCounter");
                    ExampleProcess third = ExampleProcess.start(cluster.node(3), "ReplicatedCounter")) {
                List<ExampleProcess> all = List.of(first, second, third);
                all.forEach(example -> example.await("add a number"));
                all.forEach(example -> example.sendLine("5"));
                all.forEach(example -> example.await("15"));

                cluster.faults().partition(List.of(List.of(1, 2), List.of(3)));
                third.sendLine("1000");
                second.sendLine("2");
                first.await("17");
                third.await(
                        "not now: 1000 (map 'example-counter': timed out before all members confirmed the operation; "
                                + "this partition has no quorum)");
                cluster.healAndAwaitRingOfAll(CHANGE);
                third.await("17");

                second.kill();
                third.sendLine("3");
                first.await("20");
                try (ExampleProcess again = ExampleProcess.start(cluster.node(2), "ReplicatedCounter")) {
                    again.await("20");
                }
                assertThat(first.lines()).noneMatch(line -> line.matches("10\\d\\d"));
            }
        }
    }

    @Test
    void theLockGoesToTheNextWithANewerToken() {
        try (Cluster cluster = Cluster.of("example-lock", RingSettings.steady(), REAL, QUORATE, QUORATE)) {
            cluster.form();
            try (ExampleProcess first = ExampleProcess.start(cluster.node(1), "FencedLock");
                    ExampleProcess second = ExampleProcess.start(cluster.node(2), "FencedLock")) {
                first.sendLine("lock");
                String held = first.await("locked, token ");
                second.sendLine("lock");
                first.kill();
                String next = second.await("locked, token ");
                assertThat(token(next)).isGreaterThan(token(held));
                second.sendLine("unlock");
                second.await("unlocked");
            }
        }
    }

    /** The client asks its node who has stayed in the ring, and corosync must answer as Quorate does. */
    @Test
    @Tag("soak")
    void aLeaderOnCorosyncStaysWhileAnotherNodeRestarts() {
        try (Cluster cluster = Cluster.of("example-restart", RingSettings.steady(), REAL, QUORATE, QUORATE)) {
            cluster.form();
            try (ExampleProcess first = ExampleProcess.start(cluster.node(1), "LeaderElection")) {
                String own = first.await("I lead, term ");
                cluster.node(3).shutDown();
                cluster.awaitRing(CHANGE, 1, 2);
                cluster.node(3).start();
                cluster.awaitRingOfAll(CHANGE);
                try (ExampleProcess third = ExampleProcess.start(cluster.node(3), "LeaderElection")) {
                    assertThat(token(third.await("1:" + first.pid() + " leads, term ")))
                            .isEqualTo(token(own));
                }
                assertThat(first.lines()).noneMatch(line -> line.contains("nobody leads here"));
            }
        }
    }

    @Test
    @Tag("soak")
    void theLeaderStaysUntilItIsGone() {
        try (Cluster cluster = Cluster.of("example-leader", RingSettings.patient(), QUORATE, REAL, QUORATE)) {
            cluster.form();
            try (ExampleProcess third = ExampleProcess.start(cluster.node(3), "LeaderElection")) {
                String own = third.await("I lead, term ");
                try (ExampleProcess first = ExampleProcess.start(cluster.node(1), "LeaderElection")) {
                    String others = first.await("3:" + third.pid() + " leads, term ");
                    assertThat(token(others)).isEqualTo(token(own));
                    cluster.node(3).kill();
                    String next = first.await("I lead, term ");
                    assertThat(token(next)).isGreaterThan(token(own));
                    third.await("nobody leads here");
                }
            }
        }
    }

    @Test
    void aLeaderIsNoneWithoutQuorumThoughNoMemberIsLost() {
        try (Cluster cluster = Cluster.of("example-quorum", RingSettings.quick(), QUORATE, REAL, REAL)) {
            cluster.form();
            try (ExampleProcess only = ExampleProcess.start(cluster.node(1), "LeaderElection")) {
                String first = only.await("I lead, term ");
                cluster.node(2).kill();
                cluster.node(3).kill();
                only.await("nobody leads here");
                cluster.node(2).start();
                String again = only.await("I lead, term ");
                assertThat(token(again)).isEqualTo(token(first));
            }
        }
    }

    @Test
    void theScriptStartsAnExample(@TempDir Path root) throws Exception {
        assumeTrue(FakeBuildTree.canBeMade(), "these classes were compiled without their module descriptors");
        FakeBuildTree.make(root);
        try (Cluster cluster = Cluster.of("example-script", RingSettings.quick(), QUORATE)) {
            cluster.form();
            ClusterNode node = cluster.node(1);
            try (ExampleProcess counter = ExampleProcess.startByScript(node, root, "ReplicatedCounter")) {
                counter.await("add a number");
                counter.sendLine("5");
                counter.await("5");
            }
            ExternalCommand.Outcome unknown =
                    node.run(root.resolve("docs/java/examples/run").toString(), "NoExample");
            assertThat(unknown.exit()).isEqualTo(64);
            assertThat(unknown.stderr())
                    .isEqualTo("usage: docs/java/examples/run ReplicatedCounter|LeaderElection|FencedLock\n");
        }
    }

    private static FencingToken token(String line) {
        String[] parts = line.substring(line.lastIndexOf(' ') + 1).split("\\.");
        return new FencingToken(Long.parseLong(parts[0], 16), Long.parseLong(parts[1]));
    }
}
