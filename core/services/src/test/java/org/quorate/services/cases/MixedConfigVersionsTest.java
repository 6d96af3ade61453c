package org.quorate.services.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.quorate.base.RandomSource;
import org.quorate.base.StatusCode;
import org.quorate.config.cmap.CmapValue;
import org.quorate.services.virtual.TestCmapKeys;
import org.quorate.services.virtual.VirtualCluster;
import org.quorate.services.virtual.VirtualNode;
import org.quorate.services.votequorum.VotequorumInfo;

/**
 * Nodes run with versions of corosync.conf that differ in their votes. No partition causes a split brain
 * (docs/reference/differences.md 43).
 */
class MixedConfigVersionsTest {
    /** One version of corosync.conf. Every node but the last has one vote. */
    private record Conf(int version, int size, int votesOfLast) {
        List<Integer> ids() {
            return IntStream.rangeClosed(1, size).boxed().toList();
        }

        Conf next(int votes) {
            return new Conf(version + 1, size, votes);
        }

        void write(VirtualCluster cluster, List<Integer> nodes) {
            for (int id : nodes) {
                SortedMap<String, CmapValue> keys = TestCmapKeys.keys(id, ids(), List.of(), Map.of(size, votesOfLast));
                keys.put("totem.config_version", CmapValue.u64(version));
                cluster.configure(id, keys);
            }
        }

        VirtualCluster start() {
            VirtualCluster cluster = new VirtualCluster();
            cluster.setFailureDelayMs(50);
            cluster.setJoinDelayMs(50);
            write(cluster, ids());
            ids().forEach(cluster::start);
            cluster.settle();
            return cluster;
        }
    }

    /** The votes of the last node before and after a change whose majorities overlap, as {@code pvecm} makes them. */
    private record Change(int size, int before, int after) {}

    private static final List<Change> CHANGES = List.of(
            new Change(2, 0, 1),
            new Change(3, 0, 1),
            new Change(3, 1, 2),
            new Change(4, 0, 1),
            new Change(4, 1, 2),
            new Change(5, 0, 2),
            new Change(6, 0, 1));

    private static final Conf WITHOUT_VOTE = new Conf(1, 4, 0);
    private static final Conf WITH_VOTE = new Conf(1, 4, 1);

    @Test
    void aNodeThatBootsWithItsNewVoteIsNoSecondMajority() {
        VirtualCluster cluster = WITHOUT_VOTE.start();
        WITHOUT_VOTE.next(1).write(cluster, List.of(4));
        partition(cluster, List.of(1, 4), List.of(2, 3));
        cluster.restartUnnoticed(4);
        cluster.settle();
        assertThat(quorate(cluster)).containsExactly(2, 3);
        assertThat(info(cluster, 1).quorum()).isEqualTo(3);
        assertThat(cluster.node(1).logLines())
                .filteredOn(line -> line.contains("Quorum needs 3 votes, because members with another config_version"))
                .hasSize(1);
    }

    @Test
    void aNodeWithANewVoteDoesNotAdoptTheOldQuorum() {
        VirtualCluster cluster = WITHOUT_VOTE.start();
        WITHOUT_VOTE.next(1).write(cluster, List.of(4));
        partition(cluster, List.of(1, 2, 4), List.of(3));
        cluster.restartUnnoticed(4);
        cluster.settle();
        assertThat(quorate(cluster)).containsExactly(1, 2, 4);

        partition(cluster, List.of(1, 4), List.of(2, 3));
        assertThat(quorate(cluster)).containsExactly(2, 3);
    }

    @Test
    void aNodeThatMissesTheLossOfItsVoteIsNoSecondMajority() {
        VirtualCluster cluster = WITH_VOTE.start();
        WITH_VOTE.next(0).write(cluster, List.of(1, 2, 3));
        partition(cluster, List.of(1, 2, 4), List.of(3));
        reload(cluster, 1);
        reload(cluster, 3);
        assertThat(quorate(cluster)).containsExactly(1, 2, 4);

        partition(cluster, List.of(1, 4), List.of(2, 3));
        assertThat(quorate(cluster)).containsExactly(2, 3);
    }

    @Test
    void theOthersKeepQuorumWhenTheUnlistedVoteComesAndGoes() {
        VirtualCluster cluster = WITHOUT_VOTE.start();
        WITHOUT_VOTE.next(1).write(cluster, List.of(4));
        cluster.kill(3);
        cluster.restartUnnoticed(4);
        cluster.settle();
        cluster.kill(4);
        cluster.settle();
        assertThat(quorate(cluster)).containsExactly(1, 2);
        assertThat(info(cluster, 1).quorum()).isEqualTo(2);
    }

    @Test
    void theOperatorLowersTheExpectedVotesOnceForEachVersion() {
        Conf five = new Conf(1, 5, 1);
        VirtualCluster cluster = five.start();
        five.next(1).write(cluster, List.of(1));
        reload(cluster, 1);
        partition(cluster, List.of(1, 2), List.of(3));
        for (int id : List.of(1, 2)) {
            assertThat(cluster.node(id).services().votequorum().setExpectedVotes(2))
                    .isEqualTo(StatusCode.OK);
            cluster.settle();
        }
        assertThat(quorate(cluster)).containsExactly(1, 2);
    }

    @Test
    void aNodeThatMissesTwoJoinsIsNoSecondMajority() {
        VirtualCluster cluster = new Conf(1, 3, 1).start();
        partition(cluster, List.of(1, 2, 4, 5), List.of(3));
        for (int size : List.of(4, 5)) {
            new Conf(size, size, 1).write(cluster, List.of(1, 2, 4, size));
            reload(cluster, 1);
            cluster.start(size);
            cluster.settle();
        }
        partition(cluster, List.of(1, 4, 5), List.of(2));
        partition(cluster, List.of(1, 4, 5), List.of(2, 3));
        assertThat(quorate(cluster)).containsExactly(1, 4, 5);
    }

    @Test
    void aNodeThatMissesARemovalDoesNotRaiseTheQuorumOfTheOthers() {
        VirtualCluster cluster = new Conf(1, 6, 1).start();
        cluster.kill(6);
        partition(cluster, List.of(1, 2, 3, 4), List.of(5));
        new Conf(2, 5, 1).write(cluster, List.of(1, 2, 3, 4));
        reload(cluster, 1);
        cluster.heal();
        cluster.settle();
        for (int id : List.of(4, 5)) {
            cluster.kill(id);
            cluster.settle();
        }
        assertThat(quorate(cluster)).containsExactly(1, 2, 3);
    }

    @Test
    void aNewerFileOnOneNodeDoesNotCostTheOthersTheirQuorum() {
        VirtualCluster cluster = new Conf(1, 3, 1).start();
        new Conf(2, 9, 1).write(cluster, List.of(3));
        cluster.restartUnnoticed(3);
        cluster.settle();
        assertThat(quorate(cluster)).containsExactly(1, 2);
    }

    @Test
    void aVersionFromAnEarlierRingIsNotTrusted() {
        VirtualCluster cluster = WITH_VOTE.start();
        WITH_VOTE.next(0).write(cluster, List.of(1, 3));
        partition(cluster, List.of(1, 4), List.of(2, 3));
        reload(cluster, 3);
        reload(cluster, 4);
        // The answers to this reload are still queued when the new ring forms.
        cluster.partition(List.of(List.of(1, 2), List.of(3, 4)));
        cluster.advanceMs(40);
        reload(cluster, 3);
        assertThat(quorate(cluster)).doesNotContain(4);
    }

    @Test
    void aNodeWithTheSameVersionAdoptsLoweredExpectedVotes() {
        VirtualCluster cluster = new Conf(1, 5, 1).start();
        partition(cluster, List.of(1), List.of(2));
        assertThat(cluster.node(1).services().votequorum().setExpectedVotes(1)).isEqualTo(StatusCode.OK);
        partition(cluster, List.of(1, 2), List.of(3));
        assertThat(quorate(cluster)).containsExactly(1, 2);
    }

    @Test
    void loweredExpectedVotesEndAtAMergeWithAnOlderMajority() {
        Conf seven = new Conf(1, 7, 1);
        VirtualCluster cluster = seven.start();
        partition(cluster, List.of(1), List.of(2, 3, 4, 5));
        seven.next(1).write(cluster, List.of(1));
        reload(cluster, 1);
        assertThat(cluster.node(1).services().votequorum().setExpectedVotes(1)).isEqualTo(StatusCode.OK);
        partition(cluster, List.of(1, 2, 3, 4, 5), List.of(6, 7));
        partition(cluster, List.of(1, 2, 3), List.of(4, 5, 6, 7));
        assertThat(quorate(cluster)).containsExactly(4, 5, 6, 7);
    }

    @Property(tries = 400)
    void noTwoPartitionsAreQuorateAndAllAreInTheEnd(@ForAll long seed) {
        RandomSource random = RandomSource.seeded(seed);
        Change change = CHANGES.get(random.nextInt(CHANGES.size()));
        boolean isReversed = random.nextInt(2) == 0;
        Conf before = new Conf(1, change.size, isReversed ? change.after : change.before);
        Conf after = before.next(isReversed ? change.before : change.after);
        VirtualCluster cluster = before.start();
        for (int round = 0; round < 40; round++) {
            disturb(cluster, random, after);
            if (random.nextInt(3) == 0) {
                cluster.advanceMs(40);
                continue;
            }
            cluster.settle();
            assertThat(quorate(cluster).stream()
                            .map(id -> cluster.node(id).ringId())
                            .distinct())
                    .as("the quorate rings from %s to %s", before, after)
                    .hasSizeLessThanOrEqualTo(1);
        }

        cluster.settle();
        after.write(cluster, after.ids());
        cluster.running().stream().map(VirtualNode::id).toList().forEach(id -> reload(cluster, id));
        after.ids().stream().filter(id -> cluster.find(id) == null).forEach(cluster::start);
        cluster.heal();
        cluster.settle();
        assertThat(quorate(cluster)).isEqualTo(after.ids());
    }

    private static void disturb(VirtualCluster cluster, RandomSource random, Conf after) {
        int id = 1 + random.nextInt(after.size);
        boolean isRunning = cluster.find(id) != null;
        switch (random.nextInt(8)) {
            case 0 -> after.write(cluster, List.of(random.nextInt(2) == 0 ? id : after.size));
            case 1 -> {
                if (isRunning) {
                    cluster.node(id).services().cfg().reload(_ -> {});
                }
            }
            case 2, 3 -> {
                if (isRunning) {
                    cluster.kill(id);
                    cluster.settle();
                }
                cluster.start(id);
            }
            default -> {
                List<List<Integer>> groups = List.of(new ArrayList<>(), new ArrayList<>());
                after.ids().forEach(node -> groups.get(random.nextInt(2)).add(node));
                cluster.partition(groups);
            }
        }
    }

    private static void partition(VirtualCluster cluster, List<Integer> one, List<Integer> other) {
        cluster.partition(List.of(one, other));
        cluster.settle();
    }

    private static void reload(VirtualCluster cluster, int id) {
        List<StatusCode> replies = new ArrayList<>();
        cluster.node(id).services().cfg().reload(replies::add);
        cluster.settle();
        assertThat(replies).containsExactly(StatusCode.OK);
    }

    private static List<Integer> quorate(VirtualCluster cluster) {
        return cluster.running().stream()
                .filter(node -> node.services().quorum().isQuorate())
                .map(VirtualNode::id)
                .toList();
    }

    private static VotequorumInfo info(VirtualCluster cluster, int id) {
        return Objects.requireNonNull(cluster.node(id).services().votequorum().getInfo(0));
    }
}
