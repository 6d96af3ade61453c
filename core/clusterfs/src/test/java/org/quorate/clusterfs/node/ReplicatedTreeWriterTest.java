package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.CommitLogStorage;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.clusterfs.replication.CpgGroupConnection;
import org.quorate.clusterfs.replication.DeliveredMessage;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.replication.SyncMode;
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
class ReplicatedTreeWriterTest {
    private static final CpgProcessId SELF = new CpgProcessId(1, 1001);
    private static final RingId RING = new RingId(1, 5);
    private static final CpgProcessId OTHER = new CpgProcessId(2, 1002);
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
    private ReplicatedTreeWriter node;
    private NodeStatus status;

    @BeforeEach
    void identify() throws Exception {
        LogSink log = (domain, level, text) -> lines.add(level.word() + ": " + text);
        Tree tree = Tree.create(TreeStore.NONE, log, new Stamp(0, 1000, 0));
        status = new NodeStatus("a", 1000, SELF.pid(), log);
        node = new ReplicatedTreeWriter(
                tree,
                CommitLog.open(tree, CommitLogStorage.NONE),
                (losing, common) -> "nowhere",
                done -> done.accept(true),
                status,
                "10.0.0.1",
                reload -> {},
                ReplicationSettings.DEFAULT,
                () -> new ClockReading((int) seconds, seconds),
                log);
        node.connectedBy(PmxcfsGroup.DCDB, new CpgGroupConnection() {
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
        node.identified(SELF, 1);
    }

    private void write() {
        node.change(new Operation.Create(TreePath.of("f" + files++)), results::add);
    }

    private void joinAlone() {
        node.membersChanged(PmxcfsGroup.DCDB, List.of(SELF), true);
        node.ringChanged(PmxcfsGroup.DCDB, RING);
        deliverAll();
    }

    private void deliverAll() {
        while (!sent.isEmpty()) {
            node.delivered(PmxcfsGroup.DCDB, List.of(new DeliveredMessage(SELF, sent.removeFirst())));
        }
    }

    private List<String> warnings() {
        return lines.stream().filter(line -> line.startsWith("warning")).toList();
    }

    /** The other vote is that of a QDevice, or of a machine that runs only corosync. */
    @Test
    void whoIsQuorateWritesAtOnceThoughAlone() {
        joinAlone();
        node.quorumChanged(RING, true, WriteQuorumRule.ofRing(CLUSTER));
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
        node.quorumChanged(RING, true, WriteQuorumRule.majority(2, CLUSTER));
        deliverAll();
        write();

        assertThat(sent).isEmpty();
        assertThat(results).isEmpty();
    }

    /** Otherwise the caller would wait in vain and get the wrong error. */
    @Test
    void whoWaitsForOthersIsAnsweredWhenQuorumGoes() {
        node.quorumChanged(RING, true, WriteQuorumRule.ofRing(CLUSTER));
        node.membersChanged(PmxcfsGroup.DCDB, List.of(SELF, OTHER), true);
        write();
        assertThat(results).as("while members are made equal").isEmpty();
        node.quorumChanged(RING, false, WriteQuorumRule.ofRing(CLUSTER));

        assertThat(results).containsExactly(Result.refused(Errno.EACCES));
        assertThat(warnings())
                .containsExactly("warning: returned EACCES to 1 waiting requests: quorum was lost"
                        + " (corosync-quorumtool -s shows which nodes remain)");
    }

    /** The message was delivered back by the group, and waits for a state exchange that may never end. */
    @Test
    void whoseMessageIsHeldHearsThatNobodyKnows() {
        node.quorumChanged(RING, true, WriteQuorumRule.ofRing(CLUSTER));
        joinAlone();
        write();
        List<byte[]> written = List.copyOf(sent);
        node.membersChanged(PmxcfsGroup.DCDB, List.of(SELF, OTHER), true);
        written.forEach(message -> node.delivered(PmxcfsGroup.DCDB, List.of(new DeliveredMessage(SELF, message))));
        assertThat(results).isEmpty();
        node.quorumChanged(RING, false, WriteQuorumRule.ofRing(CLUSTER));

        assertThat(results).containsExactly(Result.refused(Errno.EIO));
    }

    /** corosync was restarted, and the node is quorate again but not yet in the group. */
    @Test
    void writesWaitForTheGroupToTakeTheNodeBack() {
        node.quorumChanged(RING, true, WriteQuorumRule.ofRing(CLUSTER));
        joinAlone();
        node.quorumUnknown(RingId.NONE, List.of(), false);
        node.connectionLost(PmxcfsGroup.DCDB);
        sent.clear();
        int joined = joins;
        node.identified(SELF, 1);
        assertThat(joins).as("joins at once").isEqualTo(joined + 1);
        node.quorumChanged(RING, true, WriteQuorumRule.ofRing(CLUSTER));
        write();
        assertThat(results).isEmpty();
        joinAlone();
        deliverAll();

        assertThat(results).containsExactly(Result.OK);
    }

    /** A write that was delivered without quorum makes a member leave and rejoin some seconds later. */
    @Test
    void writesWaitWhileTheNodeIsOutOfTheGroupForAMoment() {
        node.quorumChanged(RING, true, WriteQuorumRule.ofRing(CLUSTER));
        joinAlone();
        node.delivered(PmxcfsGroup.DCDB, List.of(new DeliveredMessage(SELF, new byte[5])));
        assertThat(node.mode(PmxcfsGroup.DCDB)).isEqualTo(SyncMode.LEAVE);
        write();
        node.membersChanged(PmxcfsGroup.DCDB, List.of(), false);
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
        node.quorumChanged(RING, true, WriteQuorumRule.ofRing(CLUSTER));
        node.membersChanged(PmxcfsGroup.DCDB, List.of(SELF, OTHER), true);
        write();
        node.identified(new CpgProcessId(3, SELF.pid()), 1);

        assertThat(results).containsExactly(Result.refused(Errno.EBUSY));
    }

    /** Proxmox's programs keep their copy of .members for as long as its version stays the same. */
    @Test
    void eachChangeOfQuorumIsANewVersionOfTheMembers() {
        String before = status.membersText(true);
        node.quorumChanged(RING, true, WriteQuorumRule.ofRing(CLUSTER));
        String quorate = status.membersText(true);
        node.quorumUnknown(RingId.NONE, List.of(), false);
        assertThat(List.of(before, quorate, status.membersText(true))).doesNotHaveDuplicates();
    }
}
