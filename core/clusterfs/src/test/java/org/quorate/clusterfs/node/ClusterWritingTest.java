package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.LogStorage;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.Group;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.replication.Delivered;
import org.quorate.clusterfs.replication.GroupConnection;
import org.quorate.clusterfs.replication.Mode;
import org.quorate.clusterfs.replication.Now;
import org.quorate.clusterfs.replication.Settings;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;

/** Tests one node of three, with the test in the role of corosync. */
class ClusterWritingTest {
    private static final ProcessId SELF = new ProcessId(1, 1001);
    private static final RingId RING = new RingId(1, 5);
    private static final ProcessId OTHER = new ProcessId(2, 1002);
    private static final ClusterInformation CLUSTER = new ClusterInformation(
            "c",
            1,
            List.of(
                    new ClusterInformation.Node("a", 1, 1),
                    new ClusterInformation.Node("b", 2, 1),
                    new ClusterInformation.Node("witness", 3, 1)));

    private final List<String> lines = new ArrayList<>();
    private final List<byte[]> sent = new ArrayList<>();
    private final List<Result> results = new ArrayList<>();
    private int files;
    private int joins;
    private long seconds = 1000;
    private ClusterWriting node;

    @BeforeEach
    void identify() throws Exception {
        LogSink log = (domain, level, text) -> lines.add(level.word() + ": " + text);
        Tree tree = Tree.create(TreeStore.NONE, log, new Stamp(0, 1000, 0));
        node = new ClusterWriting(
                tree,
                CommitLog.open(tree, LogStorage.NONE),
                (losing, common) -> "nowhere",
                new NodeStatus("a", 1000, SELF.pid(), log),
                "10.0.0.1",
                reload -> {},
                Settings.DEFAULT,
                () -> new Now((int) seconds, seconds),
                log);
        node.connectedBy(Group.DCDB, new GroupConnection() {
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
        });
        node.clusterChanged(CLUSTER);
        node.identified(SELF);
    }

    private void write() {
        node.change(new Operation.Create(TreePath.of("f" + files++)), results::add);
    }

    private void joinAlone() {
        node.membersChanged(Group.DCDB, List.of(SELF), true);
        node.ringChanged(Group.DCDB, RING);
        deliverAll();
    }

    private void deliverAll() {
        while (!sent.isEmpty()) {
            node.delivered(Group.DCDB, List.of(new Delivered(SELF, sent.removeFirst())));
        }
    }

    private List<String> warnings() {
        return lines.stream().filter(line -> line.startsWith("warning")).toList();
    }

    /** The other vote is that of a QDevice, or of a machine that runs only corosync. */
    @Test
    void whoIsQuorateWritesAtOnceThoughAlone() {
        joinAlone();
        node.quorumChanged(RING, true, VoteRule.ofRing(CLUSTER));
        write();
        deliverAll();
        write();
        deliverAll();

        assertThat(results).containsExactly(Result.OK, Result.OK);
        assertThat(warnings())
                .as("said once")
                .containsExactly(
                        "warning: only this node has the latest changes: the process group has no pmxcfs"
                                + " from node 2, node 3; if those nodes continue writing without this node, the changes made now will be lost");
    }

    @Test
    void whoNeedsAMajorityOfFileSystemsWaitsForThem() {
        joinAlone();
        node.quorumChanged(RING, true, VoteRule.majority(2, CLUSTER));
        deliverAll();
        write();

        assertThat(sent).isEmpty();
        assertThat(results).isEmpty();
    }

    /** Otherwise the caller would wait in vain and get the wrong error. */
    @Test
    void whoWaitsForOthersIsAnsweredWhenQuorumGoes() {
        node.quorumChanged(RING, true, VoteRule.ofRing(CLUSTER));
        node.membersChanged(Group.DCDB, List.of(SELF, OTHER), true);
        write();
        assertThat(results).as("while members are made equal").isEmpty();
        node.quorumChanged(RING, false, VoteRule.ofRing(CLUSTER));

        assertThat(results).containsExactly(Result.refused(Errno.EACCES));
        assertThat(warnings())
                .containsExactly("warning: returned EACCES to 1 waiting requests: quorum was lost"
                        + " (corosync-quorumtool -s shows which nodes remain)");
    }

    /** The message was delivered back by the group, and waits for a state exchange that may never end. */
    @Test
    void whoseMessageIsHeldHearsThatNobodyKnows() {
        node.quorumChanged(RING, true, VoteRule.ofRing(CLUSTER));
        joinAlone();
        write();
        List<byte[]> written = List.copyOf(sent);
        node.membersChanged(Group.DCDB, List.of(SELF, OTHER), true);
        written.forEach(message -> node.delivered(Group.DCDB, List.of(new Delivered(SELF, message))));
        assertThat(results).isEmpty();
        node.quorumChanged(RING, false, VoteRule.ofRing(CLUSTER));

        assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
    }

    /** corosync was restarted, and the node is quorate again but not yet in the group. */
    @Test
    void writesWaitForTheGroupToTakeTheNodeBack() {
        node.quorumChanged(RING, true, VoteRule.ofRing(CLUSTER));
        joinAlone();
        node.quorumUnknown();
        node.connectionLost(Group.DCDB);
        sent.clear();
        int joined = joins;
        node.identified(SELF);
        assertThat(joins).as("joins at once").isEqualTo(joined + 1);
        node.quorumChanged(RING, true, VoteRule.ofRing(CLUSTER));
        write();
        assertThat(results).isEmpty();
        joinAlone();
        deliverAll();

        assertThat(results).containsExactly(Result.OK);
    }

    /** A write that was delivered without quorum makes a member leave and rejoin some seconds later. */
    @Test
    void writesWaitWhileTheNodeIsOutOfTheGroupForAMoment() {
        node.quorumChanged(RING, true, VoteRule.ofRing(CLUSTER));
        joinAlone();
        node.delivered(Group.DCDB, List.of(new Delivered(SELF, new byte[5])));
        assertThat(node.mode(Group.DCDB)).isEqualTo(Mode.LEAVE);
        write();
        node.membersChanged(Group.DCDB, List.of(), false);
        write();
        for (int i = 0; i < 6; i++) {
            seconds++;
            node.tick();
        }
        assertThat(results).isEmpty();
        joinAlone();
        deliverAll();

        assertThat(results).containsExactly(Result.OK, Result.OK);
    }

    /** corosync came back with another node ID. */
    @Test
    void whoWaitedForAnEarlierSelfIsAnswered() {
        node.quorumChanged(RING, true, VoteRule.ofRing(CLUSTER));
        node.membersChanged(Group.DCDB, List.of(SELF, OTHER), true);
        write();
        node.identified(new ProcessId(3, SELF.pid()));

        assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
    }
}
