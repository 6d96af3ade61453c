package org.quorate.clusterfs.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.Epoch;
import org.quorate.clusterfs.message.Group;
import org.quorate.clusterfs.message.Message;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.message.Verification;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;

/** Tests groups that consist only of Quorate nodes. */
class ReplicationTest {
    private static final boolean ALIKE = true;

    private static Operation create(String name) {
        return new Operation.Create(TreePath.of(name));
    }

    private static void assertEqual(VirtualGroup group) {
        Set<Checksum> sums = new TreeSet<>(java.util.Comparator.comparing(Checksum::hex));
        for (VirtualGroup.Node node : group.nodes.values()) {
            assertThat(node.replication.mode())
                    .as("mode of %s after %s", node.id, node.lines)
                    .isEqualTo(Mode.SYNCED);
            assertThat(node.tree.hasFailed()).isFalse();
            sums.add(node.tree.checksum());
        }
        assertThat(sums).hasSize(1);
    }

    @Test
    void aCallerHearsWhatAllNodesDecide() throws Exception {
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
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

    /** With pmxcfs, writers on all nodes wait forever in this case (docs/operating/differences.md 14). */
    @Test
    void aSilentMemberDoesNotHoldCallersForEver() throws Exception {
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
        group.cut(Map.of(1, 0, 2, 0, 3, 1), ALIKE);
        group.settle();
        group.node(3).silent = true;
        group.cut(Map.of(1, 0, 2, 0, 3, 0), ALIKE);
        group.settle();
        List<Result> results = new ArrayList<>();
        group.node(1).call(create("a"), results::add);
        group.settle();
        assertThat(results).isEmpty();
        for (int i = 0; i <= Settings.DEFAULT.answerWithin(); i++) {
            group.tick();
        }
        assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
        assertThat(group.node(1).lines.getLast())
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " no state received from 3/1003; restart pmxcfs on that node");
        assertThat(group.node(1).tree.find(TreePath.of("a"))).isNull();
    }

    private static String lastAnswer(VirtualGroup group, int node) {
        List<Result> results = new ArrayList<>();
        group.node(node).call(create("waits"), results::add);
        tickFor(group, (int) Settings.DEFAULT.answerWithin() + 1);
        assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
        return group.node(node).lines.getLast();
    }

    @Test
    void whoDoesNotAskForStatesIsNamed() throws Exception {
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
        group.cut(Map.of(1, 1, 2, 0, 3, 0), ALIKE);
        group.settle();
        group.node(1).silent = true;
        group.cut(Map.of(1, 0, 2, 0, 3, 0), ALIKE);
        group.settle();
        assertThat(lastAnswer(group, 3))
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " no sync request received from 1/1001; restart pmxcfs on that node");
    }

    /** The ring is quorate, and most of its nodes are not in the group. */
    @Test
    void nodesThatAreNotInTheGroupAreNamed() throws Exception {
        VirtualGroup group = new VirtualGroup(5, 1, Settings.DEFAULT);
        List.of(2, 4, 5).forEach(node -> group.node(node).store.fill());
        List<Result> results = new ArrayList<>();
        group.node(1).call(create("a"), results::add);
        group.settle();
        assertThat(group.node(1).replication.members()).hasSize(2);
        assertThat(lastAnswer(group, 1))
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " node 2, node 4, node 5 are not in the process group; start pmxcfs there");
    }

    /** A single member for which the test acts as the rest of the group. */
    private static final class Played {
        final ProcessId first = new ProcessId(1, 1001);
        final ProcessId second = new ProcessId(2, 1002);
        final List<String> lines = new ArrayList<>();
        final List<byte[]> sent = new ArrayList<>();
        final Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 1000, 0));
        final TreeReplication files;
        final Replication replication;
        int joins;
        Now now = new Now(3000, 0);

        Played() throws Exception {
            LogSink log = (domain, level, text) -> lines.add(level.word() + ": " + text);
            GroupConnection connection = new GroupConnection() {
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
            };
            files = new TreeReplication(tree, () -> true, reload -> {}, log);
            replication = new Replication(Group.DCDB, second, files, connection, log, Settings.DEFAULT);
            replication.start(now);
        }

        void deliver(ProcessId sender, int type, Epoch epoch, byte[] body) {
            replication.deliver(sender, exchange(type, epoch, body), now);
        }

        void tickUntil(long elapsed) {
            while (now.elapsed() < elapsed) {
                now = new Now(now.clock() + 1, now.elapsed() + 1);
                replication.tick(now);
            }
        }

        String lastAnswer() {
            List<Result> results = new ArrayList<>();
            replication.send(1, new byte[0], now, results::add);
            tickUntil(now.elapsed() + Settings.DEFAULT.answerWithin());
            assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
            return lines.getLast();
        }
    }

    private static Tree grown(int clock, String... names) throws Exception {
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, clock, 0));
        for (String name : names) {
            assertThat(tree.apply(create(name), new Stamp(1, clock, 0))).isEqualTo(Result.OK);
        }
        return tree;
    }

    /** The first member offers its tree to a node whose own tree may belong to another cluster. */
    private static Played meets(Tree theirs, String... own) throws Exception {
        return meets(theirs, null, own);
    }

    /** @param third the tree of a third member, if there is one */
    private static Played meets(Tree theirs, @Nullable Tree third, String... own) throws Exception {
        Played node = new Played();
        ProcessId last = new ProcessId(3, 1003);
        for (String name : own) {
            assertThat(node.tree.apply(create(name), new Stamp(1, 500, 0))).isEqualTo(Result.OK);
        }
        node.files.doubt(() -> node.lines.add("kin"));
        Epoch epoch = new Epoch(1, 3000, node.first);
        List<ProcessId> members =
                third == null ? List.of(node.first, node.second) : List.of(node.first, node.second, last);
        node.replication.configurationChanged(members, true, node.now);
        node.deliver(node.first, Message.SYNC_START, epoch, new byte[0]);
        node.deliver(node.first, Message.STATE, epoch, theirs.index().encode());
        if (third != null) {
            node.deliver(last, Message.STATE, epoch, third.index().encode());
        }
        node.replication.deliver(node.second, node.sent.getFirst(), node.now);
        return node;
    }

    /** Otherwise the tree with more changes would replace the other on all nodes. */
    @Test
    void aTreeOfAnotherClusterIsNeitherTakenNorGiven() throws Exception {
        for (Tree theirs : List.of(grown(900, "x", "y"), grown(900, "x", "y", "z", "z1", "z2"))) {
            Played node = meets(theirs, "a", "b", "c");
            assertThat(node.replication.mode()).isEqualTo(Mode.ERROR);
            assertThat(node.sent).as("nothing but its state").hasSize(1);
            assertThat(node.lines)
                    .anyMatch(line -> line.startsWith(
                            "crit: this node's database belongs to another cluster and has nothing in common"))
                    .doesNotContain("kin");
        }
    }

    @Test
    void aTreeWithTheSamePastIsTaken() throws Exception {
        Played node = meets(grown(500, "a", "b", "other", "more"), "a", "b", "c");
        assertThat(node.replication.mode()).isEqualTo(Mode.UPDATE);
        assertThat(node.lines).contains("kin");
    }

    /**
     * A third node was unreachable while all of its few files were replaced. That concerns only this node, unless its
     * tree would lead.
     */
    @Test
    void whoSharesNothingKeepsNobodyElseOut() throws Exception {
        Tree same = grown(500, "a", "b", "other", "more");
        Played taking = meets(same, grown(900, "x", "y"), "a", "b", "c");
        assertThat(taking.replication.mode()).isEqualTo(Mode.UPDATE);
        assertThat(taking.lines).contains("kin");
        Played leading = meets(same, grown(900, "x", "y"), "a", "b", "c", "d", "e");
        assertThat(leading.replication.mode()).isEqualTo(Mode.SYNCED);
        assertThat(leading.lines).contains("kin");
        Played threatened = meets(same, grown(900, "u", "v", "w", "x", "y"), "a", "b", "c");
        assertThat(threatened.replication.mode()).isEqualTo(Mode.ERROR);
    }

    @Test
    void aNewTreeTakesAny() throws Exception {
        Played node = meets(grown(900, "x", "y", "z"), "corosync.conf");
        assertThat(node.replication.mode()).isEqualTo(Mode.UPDATE);
    }

    private static Tree newerTree() throws Exception {
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 2000, 0));
        assertThat(tree.apply(create("a"), new Stamp(1, 2000, 0))).isEqualTo(Result.OK);
        return tree;
    }

    @Test
    void theLeaderWhoseUpdatesDoNotComeIsNamedByWhoNeedsThem() throws Exception {
        Played node = new Played();
        Epoch epoch = new Epoch(1, 3000, node.first);
        node.replication.configurationChanged(List.of(node.first, node.second), true, node.now);
        node.deliver(node.first, Message.SYNC_START, epoch, new byte[0]);
        node.deliver(node.first, Message.STATE, epoch, newerTree().index().encode());
        node.replication.deliver(node.second, node.sent.getFirst(), node.now);
        assertThat(node.replication.mode()).isEqualTo(Mode.UPDATE);
        assertThat(node.lastAnswer())
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " 1/1001, the leader, has not sent all updates for 2/1002; restart pmxcfs on that node");
    }

    @Test
    void theLeaderWhoseUpdatesDoNotComeIsNamedByTheOthers() throws Exception {
        Played node = new Played();
        ProcessId third = new ProcessId(3, 1003);
        Epoch epoch = new Epoch(1, 3000, node.first);
        Tree older = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 999, 0));
        node.replication.configurationChanged(List.of(node.first, node.second, third), true, node.now);
        node.deliver(node.first, Message.SYNC_START, epoch, new byte[0]);
        node.deliver(node.first, Message.STATE, epoch, node.tree.index().encode());
        node.deliver(third, Message.STATE, epoch, older.index().encode());
        node.replication.deliver(node.second, node.sent.getFirst(), node.now);
        assertThat(node.replication.mode()).isEqualTo(Mode.SYNCED);
        assertThat(node.lastAnswer())
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " 1/1001, the leader, has not sent all updates for 3/1003; restart pmxcfs on that node");
    }

    @Test
    void aRingThatDeliversNothingIsTold() throws Exception {
        Played node = new Played();
        node.replication.configurationChanged(List.of(node.second), true, node.now);
        assertThat(node.lastAnswer())
                .isEqualTo(
                        "warning: returned EBUSY to 1 requests after waiting 30 s: corosync is not delivering messages");

        Played leader = new Played();
        Epoch epoch = new Epoch(1, 3000, leader.first);
        Tree older = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 999, 0));
        leader.replication.configurationChanged(List.of(leader.first, leader.second), true, leader.now);
        leader.deliver(leader.first, Message.SYNC_START, epoch, new byte[0]);
        leader.deliver(leader.first, Message.STATE, epoch, older.index().encode());
        leader.replication.deliver(leader.second, leader.sent.getFirst(), leader.now);
        assertThat(leader.lastAnswer())
                .isEqualTo("warning: returned EBUSY to 1 requests after waiting 30 s:"
                        + " corosync is not delivering the updates that this node, the leader, sent for 1/1001");
    }

    @Test
    void aMinorityNeitherTakesNorAppliesAWrite() throws Exception {
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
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
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
        VirtualGroup.Node full = group.node(2);
        full.store.fill();
        List<Result> results = new ArrayList<>();
        full.call(create("a"), results::add);
        group.settle();
        assertThat(results).containsExactly(Result.refused(Errno.EIO));
        assertThat(full.replication.mode()).isEqualTo(Mode.LEAVE);
        assertThat(full.lines)
                .containsSubsequence(
                        "crit: commit transaction failed: database or disk is full", "crit: leaving CPG group");
        group.node(3).call(create("b"), results::add);
        group.settle();
        assertThat(results.getLast()).isEqualTo(Result.OK);
        full.call(create("c"), results::add);
        assertThat(results.getLast()).as("at once").isEqualTo(Result.refused(Errno.EIO));

        tickFor(group, 20);
        assertThat(full.replication.mode()).as("while its disk is full").isEqualTo(Mode.LEAVE);
        assertThat(group.node(1).replication.members()).hasSize(2);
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
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
        List<Result> results = new ArrayList<>();
        group.cut(Map.of(1, 0, 2, 1, 3, 0), ALIKE);
        group.settle();
        group.node(1).call(create("a"), results::add);
        group.settle();
        VirtualGroup.Node full = group.node(2);
        full.store.fill();
        group.cut(Map.of(1, 0, 2, 0, 3, 0), ALIKE);
        group.settle();
        assertThat(full.replication.mode()).isEqualTo(Mode.LEAVE);
        full.store.free();
        tickFor(group, 7);
        assertEqual(group);
        assertThat(full.tree.find(TreePath.of("a"))).isNotNull();
    }

    private static void tickFor(VirtualGroup group, int seconds) {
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
        GroupConnection connection = new GroupConnection() {
            @Override
            public void join() {}

            @Override
            public void leave() {}

            @Override
            public boolean multicast(byte[] message) {
                return sent.add(message);
            }
        };
        ProcessId first = new ProcessId(1, 1001);
        ProcessId second = new ProcessId(2, 1002);
        Now now = new Now(3000, 0);
        Replication replication = new Replication(
                Group.DCDB,
                second,
                new TreeReplication(tree, () -> true, reload -> {}, LogSink.NONE),
                connection,
                LogSink.NONE,
                Settings.DEFAULT);
        replication.start(now);
        for (Mode expected : List.of(Mode.LEAVE, Mode.ERROR)) {
            replication.configurationChanged(List.of(first, second), true, now);
            Epoch epoch = new Epoch(1, 3000, first);
            replication.deliver(first, exchange(Message.SYNC_START, epoch, new byte[0]), now);
            replication.deliver(
                    first, exchange(Message.STATE, epoch, leader.index().encode()), now);
            replication.deliver(second, sent.getLast(), now);
            assertThat(replication.mode()).isEqualTo(Mode.UPDATE);

            replication.deliver(first, exchange(Message.UPDATE_COMPLETE, epoch, new byte[0]), now);

            assertThat(replication.mode()).isEqualTo(expected);
            assertThat(tree.hasFailedForGood()).isEqualTo(expected == Mode.ERROR);
            replication.connectionLost(now);
            replication.connectionRestored(now);
        }
    }

    private static byte[] exchange(int type, Epoch epoch, byte[] body) {
        return new Message.Exchange(type, Group.DCDB.protocolVersion(), 3000, epoch, body).encode();
    }

    /** With pmxcfs, callers hang and cannot be killed in this case (docs/operating/differences.md 14). */
    @Test
    void aNewerProtocolEndsTheServiceWithAnAnswerForEveryCaller() throws Exception {
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
        VirtualGroup.Node node = group.node(2);
        List<Result> results = new ArrayList<>();
        node.call(create("a"), results::add);
        byte[] newer = new Message.Normal(5, 2, 0, 1, new byte[0]).encode();
        node.replication.deliver(group.node(1).id, newer, group.now());
        assertThat(node.replication.mode()).isEqualTo(Mode.VERSION_ERROR);
        assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
        node.call(create("b"), results::add);
        assertThat(results).hasSize(2);
        assertThat(node.lines)
                .endsWith(
                        "crit: received message with protocol version 2",
                        "crit: detected newer protocol - please update this node");
    }

    @Test
    void whatCannotBeReadMakesAMemberLeaveAndJoinAgain() throws Exception {
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
        VirtualGroup.Node node = group.node(2);
        node.replication.deliver(group.node(1).id, new byte[5], group.now());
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
     * (docs/operating/differences.md 16).
     */
    @Test
    void treesAreVerifiedWhenAnExchangeEnds() throws Exception {
        VirtualGroup group = new VirtualGroup(3, 1, Settings.DEFAULT);
        assertThat(group.node(3).lines.getLast()).isEqualTo("notice: data verification successful");
    }

    /** The member rejoins without a pause (docs/operating/differences.md 16). */
    @Test
    void whoDiffersIsMadeEqualAtOnce() throws Exception {
        Settings often = new Settings(4, true, 5, 30);
        VirtualGroup group = new VirtualGroup(3, 1, often);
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
        Played node = new Played();
        int configurations = 0;
        assertThat(node.joins).isEqualTo(1);

        node.replication.configurationChanged(List.of(node.second), true, node.now);
        verify(node, ++configurations, anotherSum());
        assertThat(node.replication.mode()).isEqualTo(Mode.LEAVE);
        node.replication.configurationChanged(List.of(node.first), false, node.now);
        configurations++;
        assertThat(node.joins).as("at once").isEqualTo(2);

        node.replication.configurationChanged(List.of(node.second), true, node.now);
        verify(node, ++configurations, anotherSum());
        node.replication.configurationChanged(List.of(node.first), false, node.now);
        configurations++;
        node.tickUntil(5);
        assertThat(node.joins).as("within the pause").isEqualTo(2);
        node.tickUntil(6);
        assertThat(node.joins).as("after the pause").isEqualTo(3);

        node.replication.configurationChanged(List.of(node.second), true, node.now);
        verify(node, ++configurations, node.tree.checksum());
        assertThat(node.lines.getLast()).isEqualTo("notice: data verification successful");
        verify(node, configurations, anotherSum());
        node.replication.configurationChanged(List.of(node.first), false, node.now);
        assertThat(node.joins).as("at once, after it was equal").isEqualTo(4);
    }

    private static Checksum anotherSum() {
        return Checksum.of(new byte[] {1});
    }

    private static void verify(Played node, int configurations, Checksum sum) {
        Epoch epoch = new Epoch(configurations, node.now.clock(), node.second);
        node.deliver(node.first, Message.VERIFY_REQUEST, epoch, new Verification(1, null).encode());
        node.deliver(node.first, Message.VERIFY, epoch, new Verification(1, sum).encode());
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
     * commit log, so the one exception of pmxcfs applies (docs/operating/guarantees.md#mixed-clusters).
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

    private static boolean isOvertaken(VirtualGroup group, VirtualGroup.Node writer, String name) {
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
        VirtualGroup group = new VirtualGroup(count, seed, Settings.DEFAULT);
        int files = 0;
        for (int i = 0; i < 120; i++) {
            switch (random.nextInt(12)) {
                case 0 -> group.cut(parts(count, 1 + random.nextInt(3), random), alike);
                case 1 -> group.tick();
                case 2, 3, 4, 5 -> {
                    String name = "f" + files++;
                    VirtualGroup.Node writer = group.node(1 + random.nextInt(count));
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
                        || Set.of(Errno.EACCES, Errno.EPERM, Errno.EBUSY).contains(result.errno()))
                .as("%s %s", name, result)
                .isTrue());
        for (VirtualGroup.Node node : group.nodes.values()) {
            assertThat(node.replication.members()).hasSize(count);
            assertThat(Tree.load(node.store.rows(), TreeStore.NONE, LogSink.NONE, new Stamp(0, 0, 0))
                            .entries())
                    .isEqualTo(node.tree.entries());
        }
        Set<String> lost = new HashSet<>();
        results.forEach((name, result) -> {
            if (result.isOk() && group.node(1).tree.find(TreePath.of(name)) == null) {
                lost.add(name);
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
