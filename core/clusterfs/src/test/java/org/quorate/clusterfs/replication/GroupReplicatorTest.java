package org.quorate.clusterfs.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.EntryUpdateCodec;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.message.SyncEpoch;
import org.quorate.clusterfs.message.VerifyMessageBody;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;

/** Tests groups that consist only of Quorate nodes. */
class GroupReplicatorTest {
    private static final boolean ALIKE = true;

    private static Operation create(String name) {
        return new Operation.Create(TreePath.of(name));
    }

    private static void assertEqual(SimulatedCpgGroup group) {
        Set<Checksum> sums = new TreeSet<>(java.util.Comparator.comparing(Checksum::hex));
        for (SimulatedCpgGroup.Node node : group.nodes.values()) {
            assertThat(node.groupReplicator.mode())
                    .as("mode of %s after %s", node.id, node.lines)
                    .isEqualTo(SyncMode.SYNCED);
            assertThat(node.tree.hasFailed()).isFalse();
            sums.add(node.tree.checksum());
        }
        assertThat(sums).hasSize(1);
    }

    @Test
    void aCallerHearsWhatAllNodesDecide() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        List<Result> results = new ArrayList<>();
        group.node(2).call(create("a"), results::add);
        group.node(3).call(create("a"), results::add);
        assertThat(results).isEmpty();
        group.settle();
        assertThat(results).containsExactly(Result.OK, Result.refused(Errno.EEXIST));
        assertEqual(group);
        assertThat(Objects.requireNonNull(group.node(1).tree.find(TreePath.of("a")))
                        .writer())
                .isEqualTo(2);
    }

    @Test
    void aBurstOfJoinsCausesTwoRequestsForStates() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        group.node(2).lines.clear();
        group.changeMembershipInBurst(30);
        group.settle();

        assertThat(group.node(2).lines)
                .filteredOn(line -> line.contains("received sync request"))
                .hasSize(2);
        assertThat(group.node(2).lines).containsOnlyOnce("notice: received all states");
        assertEqual(group);
    }

    @Test
    void aLostRequestForStatesHoldsUpTheNextOnlyForThreeTicks() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        group.node(1).silent = true;
        group.changeMembershipInBurst(2);
        group.node(1).silent = false;
        for (int i = 0; i < 3; i++) {
            group.tick();
        }
        group.settle();

        assertEqual(group);
    }

    /** With pmxcfs, writers on all nodes wait forever in this case (docs/reference/differences.md 14). */
    @Test
    void aSilentMemberDoesNotHoldCallersForEver() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        group.cut(Map.of(1, 0, 2, 0, 3, 1), ALIKE);
        group.settle();
        group.node(3).silent = true;
        group.cut(Map.of(1, 0, 2, 0, 3, 0), ALIKE);
        group.settle();
        List<Result> results = new ArrayList<>();
        group.node(1).call(create("a"), results::add);
        group.settle();
        assertThat(results).isEmpty();
        for (int i = 0; i <= ReplicationSettings.DEFAULT.answerWithin(); i++) {
            group.tick();
        }
        assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
        assertThat(group.node(1).lines.getLast())
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " no state received from 3/1003; check the disk of that node, and restart pmxcfs there");
        assertThat(group.node(1).tree.find(TreePath.of("a"))).isNull();
    }

    @Test
    void aStallShowsWithoutAWriteAndEndsWhenTheMemberLeaves() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        group.cut(Map.of(1, 0, 2, 0, 3, 1), ALIKE);
        group.settle();
        group.tick();
        assertThat(group.node(1).groupReplicator.progress(group.now(), 0).stalledSeconds())
                .isZero();
        group.node(3).silent = true;
        group.cut(Map.of(1, 0, 2, 0, 3, 0), ALIKE);
        group.settle();
        for (int i = 0; i < 12; i++) {
            group.tick();
        }
        ReplicationProgress stalled = group.node(1).groupReplicator.progress(group.now(), 0);
        assertThat(stalled.stalledSeconds()).isEqualTo(12);
        assertThat(stalled.awaited()).containsExactly(3);
        group.cut(Map.of(1, 0, 2, 0, 3, 1), ALIKE);
        group.settle();
        assertThat(group.node(1).groupReplicator.progress(group.now(), 0).stalledSeconds())
                .isZero();
    }

    private static String lastAnswer(SimulatedCpgGroup group, int node) {
        List<Result> results = new ArrayList<>();
        group.node(node).call(create("waits"), results::add);
        tickFor(group, (int) ReplicationSettings.DEFAULT.answerWithin() + 1);
        assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
        return group.node(node).lines.getLast();
    }

    @Test
    void whoDoesNotAskForStatesIsNamed() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        group.cut(Map.of(1, 1, 2, 0, 3, 0), ALIKE);
        group.settle();
        group.node(1).silent = true;
        group.cut(Map.of(1, 0, 2, 0, 3, 0), ALIKE);
        group.settle();
        assertThat(lastAnswer(group, 3))
                .isEqualTo(
                        "warning: returned EBUSY to 1 requests after waiting 30 s:"
                                + " no sync request received from 1/1001; check the disk of that node, and restart pmxcfs there");
    }

    /** The ring is quorate, and most of its nodes are not in the group. */
    @Test
    void nodesThatAreNotInTheGroupAreNamed() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(5, 1, ReplicationSettings.DEFAULT);
        List.of(2, 4, 5).forEach(node -> group.node(node).store.fill());
        List<Result> results = new ArrayList<>();
        group.node(1).call(create("a"), results::add);
        group.settle();
        assertThat(group.node(1).groupReplicator.members()).hasSize(2);
        assertThat(lastAnswer(group, 1))
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " node 2, node 4, node 5 are not in the process group; start pmxcfs there");
    }

    /** A single member for which the test acts as the rest of the group. */
    private static final class ScriptedMember {
        final CpgProcessId first = new CpgProcessId(1, 1001);
        final CpgProcessId second = new CpgProcessId(2, 1002);
        final List<String> lines = new ArrayList<>();
        final List<byte[]> sent = new ArrayList<>();
        final List<Supplier<byte[]>> sentLazily = new ArrayList<>();
        final Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 1000, 0));
        final TreeReplication files;
        final GroupReplicator groupReplicator;
        int joins;
        ClockReading clockReading = new ClockReading(3000, 0);

        ScriptedMember() throws Exception {
            LogSink log = (domain, level, text) -> lines.add(level.word() + ": " + text);
            CpgGroupConnection connection = new CpgGroupConnection() {
                @Override
                public void join() {
                    joins++;
                }

                @Override
                public void leave() {}

                @Override
                public boolean multicast(byte[] message) {
                    return sent.add(message);
                }

                @Override
                public boolean multicastLazily(Supplier<byte[]> message) {
                    sentLazily.add(message);
                    return multicast(message.get());
                }
            };
            files = new TreeReplication(tree, () -> true, reload -> {}, log);
            groupReplicator =
                    new GroupReplicator(PmxcfsGroup.DCDB, second, files, connection, log, ReplicationSettings.DEFAULT);
            groupReplicator.start(clockReading);
        }

        void deliver(CpgProcessId sender, int type, SyncEpoch epoch, byte[] body) {
            groupReplicator.deliver(sender, exchange(type, epoch, body), clockReading);
        }

        void tickUntil(long elapsed) {
            while (clockReading.elapsed() < elapsed) {
                clockReading = new ClockReading(clockReading.clock() + 1, clockReading.elapsed() + 1);
                groupReplicator.tick(clockReading);
            }
        }

        String lastAnswer() {
            return lastAnswer(Errno.EBUSY);
        }

        String lastAnswer(Errno expected) {
            List<Result> results = new ArrayList<>();
            groupReplicator.send(1, new byte[0], clockReading, results::add);
            tickUntil(clockReading.elapsed() + ReplicationSettings.DEFAULT.answerWithin());
            assertThat(results).containsExactly(Result.refused(expected));
            return lines.getLast();
        }
    }

    @Test
    void anUpdateThatIsEncodedLateIsTheOneOfItsExchange() throws Exception {
        ScriptedMember leader = meets(grown(1000), "a", "b");
        byte[][] atOnce = leader.sentLazily.stream().map(Supplier::get).toArray(byte[][]::new);
        assertThat(atOnce.length).isEqualTo(3);

        Operation write = new Operation.Write(TreePath.of("a"), 0, new byte[10], false);
        assertThat(leader.tree.apply(write, new Stamp(2, 4000, 0)).isOk()).isTrue();
        leader.groupReplicator.configurationChanged(List.of(leader.second), false, new ClockReading(4000, 1));

        assertThat(leader.sentLazily).map(Supplier::get).containsExactly(atOnce);
    }

    /** Returns a member that is one change behind a leader whose first file has {@code bytes}, and has received all the leader's entries. */
    private static ScriptedMember receivesWholeTree(int bytes, boolean hasFile) throws Exception {
        Tree leader = grown(1000, "a");
        ScriptedMember node = new ScriptedMember();
        Operation write = new Operation.Write(TreePath.of("a"), 0, new byte[bytes], false);
        assertThat(leader.apply(write, new Stamp(1, 1000, 0)).isOk()).isTrue();
        if (hasFile) {
            assertThat(node.tree.commitUpdates(node.tree.index(), leader.index(), List.copyOf(leader.entries()), 0))
                    .isTrue();
        }
        assertThat(leader.apply(create("b"), new Stamp(1, 1001, 0))).isEqualTo(Result.OK);
        node.tree.useAtMost(bytes * 3L / 2);
        SyncEpoch epoch = new SyncEpoch(1, 3000, node.first);
        node.groupReplicator.configurationChanged(List.of(node.first, node.second), true, node.clockReading);
        node.deliver(node.first, PmxcfsMessage.SYNC_START, epoch, new byte[0]);
        node.deliver(node.first, PmxcfsMessage.STATE, epoch, leader.index().encode());
        node.groupReplicator.deliver(node.second, node.sent.getFirst(), node.clockReading);
        leader.entries()
                .forEach(
                        entry -> node.deliver(node.first, PmxcfsMessage.UPDATE, epoch, EntryUpdateCodec.encode(entry)));
        return node;
    }

    /** The leader sends everything if a new node takes part in the same exchange. */
    @Test
    void anEntryThatTheNodeHasNeedsNoMemoryForItsContent() throws Exception {
        ScriptedMember node = receivesWholeTree(100_000, true);
        node.deliver(node.first, PmxcfsMessage.UPDATE_COMPLETE, new SyncEpoch(1, 3000, node.first), new byte[0]);

        assertThat(node.tree.hasFailed()).isFalse();
        assertThat(node.tree.find(TreePath.of("b"))).isNotNull();
    }

    @Test
    void aLostConnectionReleasesTheEntriesOfItsExchange() throws Exception {
        ScriptedMember node = receivesWholeTree(100_000, false);
        assertThat(node.tree.memory()).isGreaterThan(100_000);

        node.groupReplicator.connectionLost(node.clockReading);

        assertThat(node.tree.memory()).isLessThan(1000);
    }

    private static Tree grown(int clock, String... names) throws Exception {
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, clock, 0));
        for (String name : names) {
            assertThat(tree.apply(create(name), new Stamp(1, clock, 0))).isEqualTo(Result.OK);
        }
        return tree;
    }

    /** The first member offers its tree to a node whose own tree may belong to another cluster. */
    private static ScriptedMember meets(Tree theirs, String... own) throws Exception {
        return meets(theirs, null, own);
    }

    /** @param third the tree of a third member, if there is one */
    private static ScriptedMember meets(Tree theirs, @Nullable Tree third, String... own) throws Exception {
        ScriptedMember node = new ScriptedMember();
        CpgProcessId last = new CpgProcessId(3, 1003);
        for (String name : own) {
            assertThat(node.tree.apply(create(name), new Stamp(1, 500, 0))).isEqualTo(Result.OK);
        }
        node.files.requireRelatedTree(() -> node.lines.add("kin"));
        SyncEpoch epoch = new SyncEpoch(1, 3000, node.first);
        List<CpgProcessId> members =
                third == null ? List.of(node.first, node.second) : List.of(node.first, node.second, last);
        node.groupReplicator.configurationChanged(members, true, node.clockReading);
        node.deliver(node.first, PmxcfsMessage.SYNC_START, epoch, new byte[0]);
        node.deliver(node.first, PmxcfsMessage.STATE, epoch, theirs.index().encode());
        if (third != null) {
            node.deliver(last, PmxcfsMessage.STATE, epoch, third.index().encode());
        }
        node.groupReplicator.deliver(node.second, node.sent.getFirst(), node.clockReading);
        return node;
    }

    /** Otherwise the tree with more changes would replace the other on all nodes. */
    @Test
    void aTreeOfAnotherClusterIsNeitherTakenNorGiven() throws Exception {
        for (Tree theirs : List.of(grown(900, "x", "y"), grown(900, "x", "y", "z", "z1", "z2"))) {
            ScriptedMember node = meets(theirs, "a", "b", "c");
            assertThat(node.groupReplicator.mode()).isEqualTo(SyncMode.ERROR);
            assertThat(node.sent).as("nothing but its state").hasSize(1);
            assertThat(node.lines)
                    .anyMatch(line -> line.startsWith(
                            "crit: this node's database belongs to another cluster and has nothing in common"))
                    .doesNotContain("kin");
        }
    }

    /** pmxcfs 9.1.17 leaves its group on each of these, so no Quorate node may send one. */
    @Test
    void anEmptyOrMalformedIndexMakesAMemberLeaveWithItsTreeUnchanged() throws Exception {
        byte[] valid = newerTree().index().encode();
        byte[] noEntries = Arrays.copyOf(valid, 32);
        noEntries[24] = 0;
        noEntries[28] = 32;
        byte[] wrongCount = valid.clone();
        wrongCount[24]++;
        for (byte[] state : List.of(new byte[0], noEntries, wrongCount, Arrays.copyOf(valid, valid.length - 1))) {
            ScriptedMember node = new ScriptedMember();
            TreeIndex own = node.tree.index();
            assertThat(TreeIndex.fault(own.encode())).isNull();
            assertThat(TreeIndex.fault(own.demoted().encode())).isNull();
            SyncEpoch epoch = new SyncEpoch(1, 3000, node.first);
            node.groupReplicator.configurationChanged(List.of(node.first, node.second), true, node.clockReading);
            node.deliver(node.first, PmxcfsMessage.SYNC_START, epoch, new byte[0]);
            node.deliver(node.first, PmxcfsMessage.STATE, epoch, state);
            node.groupReplicator.deliver(node.second, node.sent.getFirst(), node.clockReading);
            assertThat(node.groupReplicator.mode()).isEqualTo(SyncMode.LEAVE);
            assertThat(node.lines).anyMatch(line -> line.contains("memdb index"));
            assertThat(node.tree.index()).isEqualTo(own);
        }
    }

    @Test
    void aTreeWithTheSamePastIsTaken() throws Exception {
        ScriptedMember node = meets(grown(500, "a", "b", "other", "more"), "a", "b", "c");
        assertThat(node.groupReplicator.mode()).isEqualTo(SyncMode.UPDATE);
        assertThat(node.lines).contains("kin");
    }

    /**
     * A third node was unreachable while all of its few files were replaced. That concerns only this node, unless its
     * tree would lead.
     */
    @Test
    void whoSharesNothingKeepsNobodyElseOut() throws Exception {
        Tree same = grown(500, "a", "b", "other", "more");
        ScriptedMember taking = meets(same, grown(900, "x", "y"), "a", "b", "c");
        assertThat(taking.groupReplicator.mode()).isEqualTo(SyncMode.UPDATE);
        assertThat(taking.lines).contains("kin");
        ScriptedMember leading = meets(same, grown(900, "x", "y"), "a", "b", "c", "d", "e");
        assertThat(leading.groupReplicator.mode()).isEqualTo(SyncMode.SYNCED);
        assertThat(leading.lines).contains("kin");
        ScriptedMember threatened = meets(same, grown(900, "u", "v", "w", "x", "y"), "a", "b", "c");
        assertThat(threatened.groupReplicator.mode()).isEqualTo(SyncMode.ERROR);
    }

    @Test
    void aNewTreeTakesAny() throws Exception {
        ScriptedMember node = meets(grown(900, "x", "y", "z"), "corosync.conf");
        assertThat(node.groupReplicator.mode()).isEqualTo(SyncMode.UPDATE);
    }

    private static Tree newerTree() throws Exception {
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 2000, 0));
        assertThat(tree.apply(create("a"), new Stamp(1, 2000, 0))).isEqualTo(Result.OK);
        return tree;
    }

    @Test
    void theLeaderWhoseUpdatesDoNotComeIsNamedByWhoNeedsThem() throws Exception {
        ScriptedMember node = new ScriptedMember();
        SyncEpoch epoch = new SyncEpoch(1, 3000, node.first);
        node.groupReplicator.configurationChanged(List.of(node.first, node.second), true, node.clockReading);
        node.deliver(node.first, PmxcfsMessage.SYNC_START, epoch, new byte[0]);
        node.deliver(node.first, PmxcfsMessage.STATE, epoch, newerTree().index().encode());
        node.groupReplicator.deliver(node.second, node.sent.getFirst(), node.clockReading);
        assertThat(node.groupReplicator.mode()).isEqualTo(SyncMode.UPDATE);
        assertThat(node.lastAnswer())
                .isEqualTo(
                        "warning: returned EBUSY to 1 requests after waiting 30 s:"
                                + " 1/1001, the leader, has not sent all updates for 2/1002; check the disk of that node, and restart pmxcfs there");
    }

    @Test
    void theLeaderWhoseUpdatesDoNotComeIsNamedByTheOthers() throws Exception {
        ScriptedMember node = new ScriptedMember();
        CpgProcessId third = new CpgProcessId(3, 1003);
        SyncEpoch epoch = new SyncEpoch(1, 3000, node.first);
        Tree older = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 999, 0));
        node.groupReplicator.configurationChanged(List.of(node.first, node.second, third), true, node.clockReading);
        node.deliver(node.first, PmxcfsMessage.SYNC_START, epoch, new byte[0]);
        node.deliver(node.first, PmxcfsMessage.STATE, epoch, node.tree.index().encode());
        node.deliver(third, PmxcfsMessage.STATE, epoch, older.index().encode());
        node.groupReplicator.deliver(node.second, node.sent.getFirst(), node.clockReading);
        assertThat(node.groupReplicator.mode()).isEqualTo(SyncMode.SYNCED);
        assertThat(node.lastAnswer())
                .isEqualTo(
                        "warning: returned EBUSY to 1 requests after waiting 30 s:"
                                + " 1/1001, the leader, has not sent all updates for 3/1003; check the disk of that node, and restart pmxcfs there");
    }

    @Test
    void aRingThatDeliversNothingIsTold() throws Exception {
        ScriptedMember node = new ScriptedMember();
        node.groupReplicator.configurationChanged(List.of(node.second), true, node.clockReading);
        assertThat(node.lastAnswer(Errno.EIO))
                .isEqualTo(
                        "warning: returned EIO to 1 requests after waiting 30 s: corosync is not delivering messages");

        ScriptedMember leader = new ScriptedMember();
        SyncEpoch epoch = new SyncEpoch(1, 3000, leader.first);
        Tree older = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 999, 0));
        leader.groupReplicator.configurationChanged(List.of(leader.first, leader.second), true, leader.clockReading);
        leader.deliver(leader.first, PmxcfsMessage.SYNC_START, epoch, new byte[0]);
        leader.deliver(leader.first, PmxcfsMessage.STATE, epoch, older.index().encode());
        leader.groupReplicator.deliver(leader.second, leader.sent.getFirst(), leader.clockReading);
        assertThat(leader.lastAnswer())
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " corosync is not delivering the updates that this node, the leader, sent for 1/1001");
        assertThat(leader.groupReplicator.progress(leader.clockReading, 0).waitsForCorosync())
                .isTrue();
    }

    @Test
    void aMinorityNeitherTakesNorAppliesAWrite() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        group.cut(Map.of(1, 1, 2, 0, 3, 0), ALIKE);
        group.settle();
        List<Result> results = new ArrayList<>();
        group.node(1).call(create("a"), results::add);
        group.node(2).call(create("b"), results::add);
        group.settle();
        assertThat(results).containsExactly(Result.refused(Errno.EACCES), Result.OK);
        group.cut(Map.of(1, 0, 2, 0, 3, 0), ALIKE);
        group.settle();
        assertEqual(group);
        assertThat(group.node(1).tree.find(TreePath.of("b"))).isNotNull();
    }

    @Test
    void aNodeThatCannotStoreLeavesAndComesBackWhenItCan() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        SimulatedCpgGroup.Node full = group.node(2);
        full.store.fill();
        List<Result> results = new ArrayList<>();
        full.call(create("a"), results::add);
        group.settle();
        assertThat(results).containsExactly(Result.refused(Errno.EIO));
        assertThat(full.groupReplicator.mode()).isEqualTo(SyncMode.LEAVE);
        assertThat(full.lines)
                .containsSubsequence(
                        "crit: commit transaction failed: database or disk is full", "crit: leaving CPG group");
        group.node(3).call(create("b"), results::add);
        group.settle();
        assertThat(results.getLast()).isEqualTo(Result.OK);
        full.call(create("c"), results::add);
        assertThat(results.getLast()).as("at once").isEqualTo(Result.refused(Errno.EIO));

        tickFor(group, 20);
        assertThat(full.groupReplicator.mode()).as("while its disk is full").isEqualTo(SyncMode.LEAVE);
        assertThat(group.node(1).groupReplicator.members()).hasSize(2);
        full.store.free();
        tickFor(group, 7);
        assertEqual(group);
        assertThat(full.tree.find(TreePath.of("b"))).isNotNull();
        full.call(create("c"), results::add);
        group.settle();
        assertThat(results.getLast()).isEqualTo(Result.OK);
        assertEqual(group);
    }

    /** The disk fills up while the node stores the updates that it missed, so it leaves and tries again. */
    @Test
    void aNodeThatCannotStoreWhatTheLeaderSendsTriesAgain() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        List<Result> results = new ArrayList<>();
        group.cut(Map.of(1, 0, 2, 1, 3, 0), ALIKE);
        group.settle();
        group.node(1).call(create("a"), results::add);
        group.settle();
        SimulatedCpgGroup.Node full = group.node(2);
        full.store.fill();
        group.cut(Map.of(1, 0, 2, 0, 3, 0), ALIKE);
        group.settle();
        assertThat(full.groupReplicator.mode()).isEqualTo(SyncMode.LEAVE);
        full.store.free();
        tickFor(group, 7);
        assertEqual(group);
        assertThat(full.tree.find(TreePath.of("a"))).isNotNull();
    }

    private static void tickFor(SimulatedCpgGroup group, int seconds) {
        for (int i = 0; i < seconds; i++) {
            group.tick();
            group.settle();
        }
    }

    /** An update can be lost once. After that the node would join again every six seconds, and each time all others would have to wait for it. */
    @Test
    void aNodeThatComesToAnotherTreeThanTheLeadersTwiceStops() throws Exception {
        Tree leader = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 2000, 0));
        assertThat(leader.apply(create("a"), new Stamp(1, 2000, 0))).isEqualTo(Result.OK);
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 1000, 0));
        List<byte[]> sent = new ArrayList<>();
        CpgGroupConnection connection = new CpgGroupConnection() {
            @Override
            public void join() {}

            @Override
            public void leave() {}

            @Override
            public boolean multicast(byte[] message) {
                return sent.add(message);
            }
        };
        CpgProcessId first = new CpgProcessId(1, 1001);
        CpgProcessId second = new CpgProcessId(2, 1002);
        ClockReading clockReading = new ClockReading(3000, 0);
        GroupReplicator groupReplicator = new GroupReplicator(
                PmxcfsGroup.DCDB,
                second,
                new TreeReplication(tree, () -> true, reload -> {}, LogSink.NONE),
                connection,
                LogSink.NONE,
                ReplicationSettings.DEFAULT);
        groupReplicator.start(clockReading);
        for (SyncMode expected : List.of(SyncMode.LEAVE, SyncMode.ERROR)) {
            groupReplicator.configurationChanged(List.of(first, second), true, clockReading);
            SyncEpoch epoch = new SyncEpoch(1, 3000, first);
            groupReplicator.deliver(first, exchange(PmxcfsMessage.SYNC_START, epoch, new byte[0]), clockReading);
            groupReplicator.deliver(
                    first, exchange(PmxcfsMessage.STATE, epoch, leader.index().encode()), clockReading);
            groupReplicator.deliver(second, sent.getLast(), clockReading);
            assertThat(groupReplicator.mode()).isEqualTo(SyncMode.UPDATE);

            groupReplicator.deliver(first, exchange(PmxcfsMessage.UPDATE_COMPLETE, epoch, new byte[0]), clockReading);

            assertThat(groupReplicator.mode()).isEqualTo(expected);
            assertThat(tree.hasFailedForGood()).isEqualTo(expected == SyncMode.ERROR);
            groupReplicator.connectionLost(clockReading);
            groupReplicator.connectionRestored(clockReading);
        }
    }

    private static byte[] exchange(int type, SyncEpoch epoch, byte[] body) {
        return new PmxcfsMessage.Exchange(type, PmxcfsGroup.DCDB.protocolVersion(), 3000, epoch, body).encode();
    }

    /** With pmxcfs, callers hang and cannot be killed in this case (docs/reference/differences.md 14). */
    @Test
    void aNewerProtocolEndsTheServiceWithAnAnswerForEveryCaller() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        SimulatedCpgGroup.Node node = group.node(2);
        List<Result> results = new ArrayList<>();
        node.call(create("a"), results::add);
        byte[] newer = new PmxcfsMessage.Normal(5, 2, 0, 1, new byte[0]).encode();
        node.groupReplicator.deliver(group.node(1).id, newer, group.now());
        assertThat(node.groupReplicator.mode()).isEqualTo(SyncMode.VERSION_ERROR);
        assertThat(results).containsExactly(Result.refused(Errno.EIO));
        node.call(create("b"), results::add);
        assertThat(results).hasSize(2);
        assertThat(node.lines)
                .endsWith(
                        "crit: received message with protocol version 2",
                        "crit: detected newer protocol - please update this node");
    }

    @Test
    void whatCannotBeReadMakesAMemberLeaveAndJoinAgain() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        SimulatedCpgGroup.Node node = group.node(2);
        node.groupReplicator.deliver(group.node(1).id, new byte[5], group.now());
        group.settle();
        assertThat(node.lines).contains("crit: received short message (5 bytes)", "crit: leaving CPG group");
        for (int i = 0; i < 7; i++) {
            group.tick();
            group.settle();
        }
        assertEqual(group);
    }

    /**
     * After each exchange the whole trees are compared, and a member that differs takes the leader's
     * (docs/reference/differences.md 16).
     */
    @Test
    void treesAreVerifiedWhenAnExchangeEnds() throws Exception {
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, ReplicationSettings.DEFAULT);
        assertThat(group.node(3).lines.getLast()).isEqualTo("notice: data verification successful");
    }

    /** The member rejoins without a pause (docs/reference/differences.md 16). */
    @Test
    void whoDiffersIsMadeEqualAtOnce() throws Exception {
        ReplicationSettings often = new ReplicationSettings(4, true, 5, 30);
        SimulatedCpgGroup group = new SimulatedCpgGroup(3, 1, often);
        for (int node = 1; node <= 3; node++) {
            assertThat(group.node(node).tree.apply(create("a"), new Stamp(1, node == 3 ? 7 : 8, 0)))
                    .isEqualTo(Result.OK);
        }
        for (int i = 0; i < 4; i++) {
            group.tick();
        }
        group.settle();
        assertThat(group.node(3).lines)
                .anyMatch(line -> line.startsWith("crit: wrong checksum "))
                .contains("crit: leaving CPG group");
        assertThat(group.node(3).events).containsExactly(new ReplicationEvent.ChecksumMismatch());
        assertThat(group.node(3).lines.getLast()).isEqualTo("notice: data verification successful");
        assertEqual(group);
    }

    /** Each rejoin makes all other members wait. */
    @Test
    void whoDiffersAgainPauses() throws Exception {
        ScriptedMember node = new ScriptedMember();
        int configurations = 0;
        assertThat(node.joins).isEqualTo(1);

        node.groupReplicator.configurationChanged(List.of(node.second), true, node.clockReading);
        verify(node, ++configurations, anotherSum());
        assertThat(node.groupReplicator.mode()).isEqualTo(SyncMode.LEAVE);
        node.groupReplicator.configurationChanged(List.of(node.first), false, node.clockReading);
        configurations++;
        assertThat(node.joins).as("at once").isEqualTo(2);

        node.groupReplicator.configurationChanged(List.of(node.second), true, node.clockReading);
        verify(node, ++configurations, anotherSum());
        node.groupReplicator.configurationChanged(List.of(node.first), false, node.clockReading);
        configurations++;
        node.tickUntil(5);
        assertThat(node.joins).as("within the pause").isEqualTo(2);
        node.tickUntil(6);
        assertThat(node.joins).as("after the pause").isEqualTo(3);

        node.groupReplicator.configurationChanged(List.of(node.second), true, node.clockReading);
        verify(node, ++configurations, node.tree.checksum());
        assertThat(node.lines.getLast()).isEqualTo("notice: data verification successful");
        verify(node, configurations, anotherSum());
        node.groupReplicator.configurationChanged(List.of(node.first), false, node.clockReading);
        assertThat(node.joins).as("at once, after it was equal").isEqualTo(4);
    }

    private static Checksum anotherSum() {
        return Checksum.of(new byte[] {1});
    }

    private static void verify(ScriptedMember node, int configurations, Checksum sum) {
        SyncEpoch epoch = new SyncEpoch(configurations, node.clockReading.clock(), node.second);
        node.deliver(node.first, PmxcfsMessage.VERIFY_REQUEST, epoch, new VerifyMessageBody(1, null).encode());
        node.deliver(node.first, PmxcfsMessage.VERIFY, epoch, new VerifyMessageBody(1, sum).encode());
    }

    /**
     * After any partitions with any messages in flight, all trees and databases are equal and every caller has an
     * answer. An acknowledged write can be lost here, because CPG delivers to the writer before it knows that others
     * have the message.
     */
    @Property(tries = 300)
    void allBecomeEqual(@ForAll long seed) throws Exception {
        runAndHeal(seed, false);
    }

    /**
     * If a ring delivers only messages that all its members have, acknowledged writes survive. These nodes have no
     * commit log, so the one exception of pmxcfs applies (docs/internals/filesystem-guarantees.md#mixed-clusters).
     */
    @Property(tries = 500)
    void nothingAcknowledgedIsLost(@ForAll long seed) throws Exception {
        Outcome outcome = runAndHeal(seed, ALIKE);
        assertThat(outcome.lost()).isSubsetOf(outcome.overtaken());
    }

    /** Node 3 leads an exchange, applies two queued changes, and is cut off before node 1 has its tree. The others then write only one file. */
    @Test
    void withoutACommitLogALeaderThatWasCutOffCanOvertakeTheMajority() throws Exception {
        Outcome outcome = runAndHeal(10_121_775, ALIKE);
        assertThat(outcome.lost()).containsExactly("f7");
        assertThat(outcome.overtaken()).containsExactly("f7");
    }

    /**
     * The acknowledged files of a run that are of interest.
     *
     * @param lost the files that are missing in the end
     * @param overtaken the files that were written while an unreachable node had a tree of at least as many changes,
     *     including one that a leader applied early
     */
    private record Outcome(Set<String> lost, Set<String> overtaken) {}

    private static boolean isOvertaken(SimulatedCpgGroup group, SimulatedCpgGroup.Node writer, String name) {
        return group.nodes.values().stream()
                .map(other -> other.tree)
                .filter(tree -> tree.find(TreePath.of(name)) == null
                        && tree.root().version() >= writer.tree.root().version())
                .anyMatch(tree -> group.appliedEarly.stream()
                        .anyMatch(path -> tree.find(path) != null && writer.tree.find(path) == null));
    }

    private static Outcome runAndHeal(long seed, boolean alike) throws Exception {
        Map<String, Result> results = new HashMap<>();
        Set<String> overtaken = new HashSet<>();
        Random random = new Random(seed);
        int count = 3 + random.nextInt(3);
        SimulatedCpgGroup group = new SimulatedCpgGroup(count, seed, ReplicationSettings.DEFAULT);
        int files = 0;
        for (int i = 0; i < 120; i++) {
            switch (random.nextInt(12)) {
                case 0 -> group.cut(parts(count, 1 + random.nextInt(3), random), alike);
                case 1 -> group.tick();
                case 2, 3, 4, 5 -> {
                    String name = "f" + files++;
                    SimulatedCpgGroup.Node writer = group.node(1 + random.nextInt(count));
                    writer.call(create(name), result -> {
                        results.put(name, result);
                        if (result.isOk() && isOvertaken(group, writer, name)) {
                            overtaken.add(name);
                        }
                    });
                }
                default -> group.step();
            }
        }
        group.cut(parts(count, 1, random), alike);
        for (int i = 0; i < 40; i++) {
            group.settle();
            group.tick();
        }
        group.settle();
        assertEqual(group);
        assertThat(results).as("answered calls").hasSize(files);
        results.forEach((name, result) -> assertThat(result.isOk()
                        || Set.of(Errno.EACCES, Errno.EPERM, Errno.EBUSY, Errno.EIO)
                                .contains(result.errno()))
                .as("%s %s", name, result)
                .isTrue());
        for (SimulatedCpgGroup.Node node : group.nodes.values()) {
            assertThat(node.groupReplicator.members()).hasSize(count);
            assertThat(Tree.load(node.store.rows(), TreeStore.NONE, LogSink.NONE, new Stamp(0, 0, 0))
                            .entries())
                    .isEqualTo(node.tree.entries());
        }
        Set<String> lost = new HashSet<>();
        results.forEach((name, result) -> {
            if (result.isOk() && group.node(1).tree.find(TreePath.of(name)) == null) {
                lost.add(name);
            }
            if (result.errno() == Errno.EBUSY || result.errno() == Errno.EACCES) {
                assertThat(group.node(1).tree.find(TreePath.of(name)))
                        .as("seed %d: %s", seed, result)
                        .isNull();
            }
        });
        return new Outcome(lost, overtaken);
    }

    private static Map<Integer, Integer> parts(int count, int number, Random random) {
        Map<Integer, Integer> parts = new HashMap<>();
        for (int node = 1; node <= count; node++) {
            parts.put(node, random.nextInt(number));
        }
        return parts;
    }
}
