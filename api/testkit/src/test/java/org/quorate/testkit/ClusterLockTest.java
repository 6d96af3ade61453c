package org.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.FencingGate;
import org.quorate.client.FencingToken;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;
import org.quorate.client.Member;
import org.quorate.client.Quorum;
import org.quorate.client.Subscription;
import org.quorate.client.replicated.ClusterLock;
import org.quorate.client.replicated.LeaderElection;
import org.quorate.simulation.SimulatedClusterBuilder;

class ClusterLockTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final class Silent implements GroupListener {
        @Override
        public void onMessage(GroupMessage message) {}

        @Override
        public void onChange(GroupChange change) {}
    }

    @Test
    void whoIsCutOffHasLostItAndTheNextOneHasAGreaterToken() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            ClusterLock first = ClusterLock.join(nodes.connect(1), "backup");
            ClusterLock second = ClusterLock.join(nodes.connect(2), "backup");
            ClusterLock.Grant held = first.acquire(PATIENCE);
            List<String> told = new ArrayList<>();
            held.onLost(() -> told.add("lost"));
            assertThatThrownBy(() -> second.acquire(PATIENCE))
                    .isInstanceOf(ClusterTimeoutException.class)
                    .hasMessage(
                            "lock 'backup': timed out before the lock was granted; the lock is held by 1:1001 with token "
                                    + held.token());
            assertThatThrownBy(() -> first.acquire(PATIENCE)).isInstanceOf(ClusterTimeoutException.class);
            assertThat(held.isHeld()).isTrue();

            nodes.partition(List.of(1), List.of(2, 3));
            ClusterLock.Grant next = second.acquire(PATIENCE);
            assertThat(next.token()).isGreaterThan(held.token());
            assertThat(held.isHeld()).isFalse();
            assertThat(told).containsExactly("lost");

            nodes.heal();
            next.close();
            try (ClusterLock.Grant again = first.acquire(MINUTE)) {
                assertThat(again.token()).isGreaterThan(next.token());
            }
            second.acquire(PATIENCE).close();
        }
    }

    /**
     * A stalled process in the holder's partition reports nothing, but the holder's own node reports the loss of
     * quorum.
     */
    @Test
    void whoIsCutOffTogetherWithASilentMemberHasLostIt() {
        try (TestCluster nodes = TestCluster.ofNodes(5, 1)) {
            nodes.awaitRing();
            ClusterLock first = ClusterLock.join(nodes.connect(1), "backup");
            ClusterLock second = ClusterLock.join(nodes.connect(3), "backup");
            LeaderElection election = LeaderElection.join(nodes.connect(1), "backup", now -> {});
            ClusterLock.Grant held = first.acquire(PATIENCE);
            nodes.await("a leader", () -> election.now().isOwn(), PATIENCE);
            nodes.connect(2).join("quorate-lock/backup", new Silent());
            nodes.connect(2).join("quorate-election/backup", new Silent());
            assertThat(held.isHeld()).isTrue();

            nodes.partition(List.of(1, 2), List.of(3, 4, 5));
            ClusterLock.Grant next = second.acquire(MINUTE);
            assertThat(next.token()).isGreaterThan(held.token());
            nodes.await("the loss", () -> !held.isHeld(), PATIENCE);
            nodes.await("nobody", () -> election.now().leader().isEmpty(), PATIENCE);
        }
    }

    /**
     * The node goes from one quorate ring straight into another, and the stalled member prevents the others from
     * sending it their state. If a crash interrupts the merge, no event of the node even reports that any node had
     * left.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedNodeThatMergesStraightBackHasLostIt(boolean isMergeInterrupted) {
        try (TestCluster nodes = TestCluster.ofNodes(5, 1)) {
            nodes.network(0, Duration.ofMillis(5), Duration.ZERO);
            nodes.awaitRing();
            Cluster paused = nodes.connect(1);
            ClusterLock.Grant held = ClusterLock.join(paused, "backup").acquire(PATIENCE);
            LeaderElection election = LeaderElection.join(paused, "backup", now -> {});
            nodes.await("a leader", () -> election.now().isOwn(), PATIENCE);
            List<Quorum> seen = new ArrayList<>();
            Subscription _ = paused.watchQuorum(seen::add);
            if (isMergeInterrupted) {
                Subscription _ = paused.configuration()
                        .track("runtime.members.2.join_count", (key, now, before) -> nodes.crash(5));
            }

            nodes.pause(1);
            nodes.run(MINUTE);
            ClusterLock.Grant next =
                    ClusterLock.join(nodes.connect(2), "backup").acquire(PATIENCE);
            LeaderElection other = LeaderElection.join(nodes.connect(2), "backup", now -> {});
            nodes.await("the next leader", () -> other.now().isOwn(), PATIENCE);
            joinSilently(nodes.connect(3));
            seen.clear();
            nodes.resume(1);
            nodes.run(MINUTE);

            assertThat(seen)
                    .isNotEmpty()
                    .allMatch(now -> now.quorate() && now.nodes().size() == (isMergeInterrupted ? 4 : 5));
            assertThat(held.isHeld()).isFalse();
            assertThat(election.now().isOwn()).isFalse();
            assertThat(next.isHeld()).isTrue();
            assertThat(other.now().isOwn()).isTrue();
        }
    }

    @Test
    void aHolderKeepsItWhileAMinorityRestartsLeavesAndReturns() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            ClusterLock.Grant held =
                    ClusterLock.join(nodes.connect(1), "backup").acquire(PATIENCE);
            joinSilently(nodes.connect(2));

            nodes.crash(3);
            nodes.restart(3);
            nodes.run(MINUTE);
            nodes.partition(List.of(1, 2), List.of(3));
            nodes.run(MINUTE);
            nodes.heal();
            nodes.awaitRing();
            nodes.run(PATIENCE);

            assertThat(held.isHeld()).isTrue();
        }
    }

    private static void joinSilently(Cluster cluster) {
        cluster.join("quorate-lock/backup", new Silent());
        cluster.join("quorate-election/backup", new Silent());
    }

    /** The holder's node gives up quorum when its lease expires, before the others may evict it. */
    @Test
    void withSilenceTimeoutALockIsLostBeforeItIsGrantedAgain() {
        String conf =
                SimulatedClusterBuilder.ofNodes(3).totem("silence_timeout: 500").corosyncConf();
        try (TestCluster nodes = TestCluster.ofConfiguration(conf, 1)) {
            nodes.awaitRing();
            ClusterLock second = ClusterLock.join(nodes.connect(2), "backup");
            ClusterLock.Grant held =
                    ClusterLock.join(nodes.connect(1), "backup").acquire(PATIENCE);
            nodes.run(PATIENCE);
            assertThat(held.isHeld()).isTrue();
            nodes.partition(List.of(1), List.of(2, 3));
            assertThat(second.acquire(PATIENCE).token()).isGreaterThan(held.token());
            assertThat(held.isHeld()).isFalse();
        }
    }

    /** The first change of quorum blocks the application's listener until after the partition. */
    @Test
    void aQuorumListenerThatBlocksDoesNotHideTheLossOfQuorum() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            Cluster cluster = nodes.connect(1);
            List<Integer> sizes = new ArrayList<>();
            cluster.awaitQuorate(PATIENCE);
            Subscription _ = cluster.watchQuorum(now -> {
                sizes.add(now.nodes().size());
                if (now.nodes().size() == 2) {
                    nodes.run(MINUTE);
                }
            });
            ClusterLock.Grant held = ClusterLock.join(cluster, "backup").acquire(PATIENCE);
            LeaderElection election = LeaderElection.join(cluster, "backup", now -> {});
            nodes.await("a leader", () -> election.now().isOwn(), PATIENCE);
            ClusterLock second = ClusterLock.join(nodes.connect(2), "backup");
            nodes.partition(List.of(1, 2), List.of(3));
            nodes.await("the listener", () -> sizes.contains(2), MINUTE);

            nodes.partition(List.of(1), List.of(2, 3));
            second.acquire(MINUTE);
            nodes.run(PATIENCE);
            assertThat(held.isHeld()).isFalse();
            assertThat(election.now().isOwn()).isFalse();
            assertThat(cluster.quorum().quorate()).isFalse();
            assertThat(sizes).containsExactly(3, 2);
            nodes.run(MINUTE);
            assertThat(sizes).containsExactly(3, 2, 1);
        }
    }

    @Test
    void aLeaderStaysWhenOthersComeAndIsFollowedWhenItGoes() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            List<String> told = new ArrayList<>();
            LeaderElection first = LeaderElection.join(nodes.connect(1), "scheduler", now -> {});
            nodes.await("a leader", () -> first.now().isOwn(), PATIENCE);
            LeaderElection second = LeaderElection.join(
                    nodes.connect(2),
                    "scheduler",
                    now -> told.add(now.leader()
                            .map(Member::nodeId)
                            .map(String::valueOf)
                            .orElse("nobody")));
            nodes.await("the same", () -> second.now().term().equals(first.now().term()), PATIENCE);
            first.close();
            nodes.await("the next", () -> second.now().isOwn(), PATIENCE);
            nodes.partition(List.of(2), List.of(1, 3));
            nodes.await("nobody", () -> second.now().leader().isEmpty(), PATIENCE);
            nodes.run(Duration.ofMillis(10));
            assertThat(told.getFirst()).isEqualTo("1");
            assertThat(told).endsWith("2", "nobody");
        }
    }

    /** The resource lets in nearly all holders, and never two with the same token; nor are there two leaders of one term. */
    @ParameterizedTest
    @MethodSource("org.quorate.testkit.RandomNodeFaults#seeds")
    void noTwoHaveTheSameTokenWhateverHappensToTheNodes(long seed) {
        try (TestCluster nodes = TestCluster.ofNodes(5, seed)) {
            nodes.awaitRing();
            FencingGate gate = new FencingGate(FencingToken.NONE);
            Map<FencingToken, Integer> holders = new HashMap<>();
            Map<FencingToken, Member> leaders = new HashMap<>();
            boolean[] isOver = new boolean[1];
            int[] admitted = new int[1];
            for (int id : nodes.nodeIds()) {
                Cluster cluster = nodes.connect(id);
                LeaderElection election = LeaderElection.join(
                        cluster,
                        "work",
                        now -> now.leader()
                                .ifPresent(leader -> assertThat(leaders.merge(now.term(), leader, (one, other) -> one))
                                        .isEqualTo(leader)));
                ClusterLock lock = ClusterLock.join(cluster, "work");
                nodes.start("worker " + id, () -> {
                    while (!isOver[0]) {
                        try (ClusterLock.Grant grant = lock.acquire(PATIENCE)) {
                            assertThat(holders.put(grant.token(), id)).isNull();
                            admitted[0] += gate.admits(grant.token()) ? 1 : 0;
                            nodes.run(Duration.ofMillis(50));
                        } catch (ClusterTimeoutException e) {
                            // The loop tries again.
                        }
                    }
                    nodes.await("a leader", () -> election.now().leader().isPresent(), MINUTE);
                });
            }
            RandomNodeFaults.happen(nodes, seed, Duration.ofMinutes(2));
            isOver[0] = true;
            for (int id : nodes.nodeIds()) {
                nodes.awaitEnd("worker " + id, MINUTE);
            }
            assertThat(admitted[0]).isGreaterThan(50);
            assertThat(leaders).isNotEmpty();
        }
    }

    @Test
    void tokensGrowThoughNoHolderMeetsTheOneBefore() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            FencingToken last = FencingToken.NONE;
            for (int id : List.of(1, 1, 2, 3, 1)) {
                try (ClusterLock lock = ClusterLock.join(nodes.connect(id), "backup")) {
                    for (int turn = 0; turn < 20; turn++) {
                        try (ClusterLock.Grant grant = lock.acquire(PATIENCE)) {
                            assertThat(grant.token()).isGreaterThan(last);
                            last = grant.token();
                        }
                    }
                }
                nodes.run(Duration.ofMillis(500));
            }
        }
    }
}
