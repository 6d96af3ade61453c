package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.JoinCounts;
import org.quorate.base.RingId;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.CommitLogStorage;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.clusterfs.replication.CpgGroupConnection;
import org.quorate.clusterfs.replication.DeliveredMessage;
import org.quorate.clusterfs.replication.GroupReplicator;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.replication.TreeReplication;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;

/**
 * Simulates the file systems of several nodes. Each partition is a group whose messages the test delivers one by one.
 */
final class SteppedFakeGroup {
    private static final int STARTED = 1_700_000_000;

    private record Sent(Node sender, byte[] message) {}

    /** A process in the group. */
    abstract class Node implements CpgGroupConnection {
        final CpgProcessId id;
        final Tree tree;
        final List<String> lines = new ArrayList<>();
        final LogSink log = (domain, level, text) -> lines.add(text);
        private final Deque<Runnable> unread = new ArrayDeque<>();
        private boolean isStopped;
        private List<Node> partition = List.of();

        Node(int node) throws StoreException {
            id = new CpgProcessId(node, 1000 + node);
            tree = Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, STARTED, 0));
        }

        abstract void receive(CpgProcessId sender, byte[] message);

        abstract void enter(List<CpgProcessId> present, boolean somebodyJoined, RingId ring);

        abstract void decide(RingId ring, boolean quorate, WriteQuorumRule rule);

        abstract void tick();

        /** Simulates SIGSTOP: the node stays in the group, and its events are queued. */
        void stop() {
            isStopped = true;
        }

        void resume() {
            isStopped = false;
            while (!unread.isEmpty()) {
                unread.remove().run();
            }
        }

        private void give(Runnable event) {
            unread.add(event);
            if (!isStopped) {
                resume();
            }
        }

        @Override
        public void join() {}

        @Override
        public void leave() {}

        @Override
        public boolean multicast(byte[] message) {
            return sent.add(new Sent(this, message));
        }
    }

    /** A process of this release. */
    final class Member extends Node {
        /** For each tree that has lost a merge, the last version that it had in common with the winner. */
        final List<Long> kept = new ArrayList<>();

        /** The trees that were given to the archive. The member's own tree keeps changing. */
        final List<Tree> keptTrees = new ArrayList<>();

        private final MemoryLogFile logFile = new MemoryLogFile();
        private final List<DeliveredMessage> batch = new ArrayList<>();
        private boolean isCollecting;
        private final List<Consumer<Boolean>> hangingSyncs = new ArrayList<>();
        private boolean isDiskHanging;
        private long daemon;

        /** The version of the tree at the last sync. */
        long syncedVersion;

        ReplicatedTreeWriter writing;

        Member(int node) throws StoreException {
            super(node);
            writing = start();
        }

        private void sync(Consumer<Boolean> done) {
            if (isDiskHanging) {
                hangingSyncs.add(done);
            } else {
                syncedVersion = tree.root().version();
                done.accept(true);
            }
        }

        /** Makes syncs wait for {@link #thawDisk}. Plain writes still work. */
        void hangDisk() {
            isDiskHanging = true;
        }

        void thawDisk() {
            isDiskHanging = false;
            List.copyOf(hangingSyncs).forEach(this::sync);
            hangingSyncs.clear();
        }

        /** Kills the process together with its corosync, and starts another, which is in no group yet. */
        void restart() throws StoreException {
            daemon++;
            restartPmxcfs();
        }

        /** Works like {@link #restart}, but corosync keeps running. */
        void restartPmxcfs() throws StoreException {
            sent.removeIf(message -> message.sender().equals(this));
            super.unread.clear();
            super.isStopped = false;
            super.partition = List.of();
            writing = start();
        }

        /** Returns the commit log's file as it is now. */
        byte[] logFile() {
            return logFile.read();
        }

        /**
         * Simulates a power failure. The write-ahead log has been synced, but the commit log's file has only its
         * earlier content.
         */
        void restartWithLogFile(byte[] earlier) throws StoreException {
            logFile.replace(earlier);
            restart();
        }

        void restartWithPromise(long number) throws StoreException {
            CommitLog.open(tree, logFile).promise(number, LastTerm.NONE);
            restart();
        }

        /** Does what a start with {@code -l} does. The test changes the tree and calls {@link #restart} then. */
        void enterLocalMode() throws StoreException {
            CommitLog.open(tree, logFile).enterLocalMode(id.nodeId(), seconds);
        }

        /** Creates files in local mode, and starts an ordinary process afterwards. */
        void writeLocally(String... names) throws StoreException {
            enterLocalMode();
            for (String name : names) {
                assertThat(tree.applyLocally(new Operation.Create(TreePath.of(name)), new Stamp(0, 7, 0)))
                        .isEqualTo(Result.OK);
            }
            restart();
        }

        private ReplicatedTreeWriter start() throws StoreException {
            ReplicatedTreeWriter started = new ReplicatedTreeWriter(
                    tree,
                    CommitLog.open(tree, logFile),
                    (losing, common) -> "copy " + (kept.add(common) && keptTrees.add(losing)),
                    this::sync,
                    new NodeStatus("node" + id.nodeId(), STARTED, id.pid(), LogSink.NONE),
                    "192.0.2." + id.nodeId(),
                    reload -> {},
                    ReplicationSettings.DEFAULT,
                    SteppedFakeGroup.this::now,
                    log);
            started.connectedBy(PmxcfsGroup.DCDB, this);
            if (witness != null) {
                started.witnessedBy(witness.linkOf(id.nodeId()));
            }
            started.identified(id, daemon);
            return started;
        }

        @Override
        void receive(CpgProcessId sender, byte[] message) {
            batch.add(new DeliveredMessage(sender, message));
            if (!isCollecting) {
                readBatch();
            }
        }

        /** The following messages wait for {@link #readBatch}. */
        void collectBatch() {
            isCollecting = true;
        }

        void readBatch() {
            List<DeliveredMessage> read = List.copyOf(batch);
            batch.clear();
            isCollecting = false;
            writing.delivered(PmxcfsGroup.DCDB, read);
        }

        @Override
        void enter(List<CpgProcessId> present, boolean somebodyJoined, RingId ring) {
            writing.membersChanged(PmxcfsGroup.DCDB, present, somebodyJoined);
            writing.ringChanged(PmxcfsGroup.DCDB, ring);
        }

        @Override
        void decide(RingId ring, boolean quorate, WriteQuorumRule rule) {
            writing.quorumChanged(ring, quorate, rule);
        }

        @Override
        void tick() {
            writing.tick();
        }
    }

    /** A process that knows only the protocol of pmxcfs. */
    final class PmxcfsMember extends Node {
        final GroupReplicator groupReplicator;
        private boolean isQuorate;

        PmxcfsMember(int node) throws StoreException {
            super(node);
            TreeReplication files = new TreeReplication(tree, () -> isQuorate, reload -> {}, log);
            groupReplicator = new GroupReplicator(PmxcfsGroup.DCDB, id, files, this, log, ReplicationSettings.DEFAULT);
            groupReplicator.start(now());
        }

        @Override
        void receive(CpgProcessId sender, byte[] message) {
            groupReplicator.deliver(sender, message, now());
        }

        @Override
        void enter(List<CpgProcessId> present, boolean somebodyJoined, RingId ring) {
            groupReplicator.configurationChanged(present, somebodyJoined, now());
        }

        @Override
        void decide(RingId ring, boolean quorate, WriteQuorumRule rule) {
            isQuorate = quorate;
        }

        @Override
        void tick() {
            groupReplicator.tick(now());
        }
    }

    private static final class MemoryLogFile implements CommitLogStorage {
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();

        @Override
        public byte[] read() {
            return content.toByteArray();
        }

        @Override
        public void replace(byte[] next) {
            content.reset();
            content.writeBytes(next);
        }

        @Override
        public void append(byte[] record, boolean isDurable) {
            content.writeBytes(record);
        }
    }

    private final List<Node> nodes = new ArrayList<>();
    private final Deque<Sent> sent = new ArrayDeque<>();
    private final ClusterInformation cluster;
    private final Map<Integer, Long> rejoins = new HashMap<>();
    private long seconds = 1;
    private long rings;
    private RingId lastRing = RingId.NONE;

    /** The witness of the processes that start from now on. */
    @Nullable
    FakeWitness witness;

    /** Creates a quorate group of nodes with one vote each. */
    SteppedFakeGroup(int count) throws StoreException {
        cluster = new ClusterInformation(
                "c",
                1,
                IntStream.rangeClosed(1, count)
                        .mapToObj(node -> new ClusterInformation.Node("node" + node, node, 1))
                        .toList());
        for (int node = 1; node <= count; node++) {
            nodes.add(new Member(node));
        }
        formOfAll();
        deliverAll();
    }

    /** Returns the files whose names do not begin with "old", after checking that these nodes have the same tree. */
    static List<String> files(Node... nodes) {
        assertThat(nodes).allSatisfy(node -> assertThat(node.tree.checksum()).isEqualTo(nodes[0].tree.checksum()));
        return nodes[0].tree.list(nodes[0].tree.root()).stream()
                .map(entry -> entry.name().toString())
                .filter(name -> !name.startsWith("old"))
                .toList();
    }

    ClockReading now() {
        return new ClockReading(STARTED + (int) seconds, seconds);
    }

    /** A new node joins. */
    Member join(int node) throws StoreException {
        return joined(new Member(node));
    }

    /** Replaces a member by a process with a new database, which is in no group yet. */
    Member replace(Member lost) throws StoreException {
        Member fresh = new Member(lost.id.nodeId());
        assertThat(fresh.tree.importCorosyncConf(new byte[1], new Stamp(0, STARTED, 0)))
                .isEqualTo(Result.written(1));
        nodes.set(nodes.indexOf(lost), fresh);
        return fresh;
    }

    PmxcfsMember joinOriginal(int node) throws StoreException {
        return joined(new PmxcfsMember(node));
    }

    /** A pmxcfs forms a ring without quorum with one member. */
    PmxcfsMember joinOriginalTo(int node, Member member) throws StoreException {
        PmxcfsMember pmxcfsMember = new PmxcfsMember(node);
        nodes.add(pmxcfsMember);
        form(false, member, pmxcfsMember);
        return pmxcfsMember;
    }

    private <T extends Node> T joined(T node) {
        nodes.add(node);
        formOfAll();
        return node;
    }

    /** Ends a process. Messages that it sent and no node has received are lost. */
    void leave(Node node) {
        nodes.remove(node);
        sent.removeIf(message -> message.sender().equals(node));
        formOfAll();
    }

    void formOfAll() {
        form(true, nodes.toArray(Node[]::new));
    }

    /**
     * Forms a ring of these nodes and gives them its quorum verdict. The other nodes notice nothing, and get no more
     * messages from them.
     */
    void form(boolean quorate, Node... ring) {
        decide(formUndecided(ring), quorate, cluster.nodes().size(), ring);
    }

    /** These nodes form a ring in which an operator has lowered the expected votes. */
    void formForced(Node... ring) {
        decide(formUndecided(ring), true, ring.length, ring);
    }

    /** These nodes form a ring whose verdict has not reached them yet. */
    RingId formUndecided(Node... ring) {
        lastRing = new RingId(ring[0].id.nodeId(), ++rings);
        enter(lastRing, ring);
        return lastRing;
    }

    /** Changes the members of the group within the last ring, and lets it come to rest. */
    void regroup(Node... members) {
        beginToRegroup(members);
        deliverAll();
    }

    void beginToRegroup(Node... members) {
        enter(lastRing, members);
    }

    private void enter(RingId id, Node... ring) {
        List<Node> partition = List.of(ring);
        List<CpgProcessId> present = partition.stream().map(node -> node.id).toList();
        boolean joined = partition.stream().anyMatch(node -> !node.partition.containsAll(partition));
        for (Node node : nodes) {
            node.partition = partition.contains(node)
                    ? partition
                    : node.partition.stream()
                            .filter(each -> !partition.contains(each))
                            .toList();
        }
        partition.forEach(node -> node.give(() -> node.enter(present, joined, id)));
    }

    void decide(RingId id, boolean quorate, int expected, Node... ring) {
        decide(id, quorate, new WriteQuorumRule.Count(expected, ring.length, 0, true), nodeIds(ring), ring);
    }

    void decide(RingId id, boolean quorate, WriteQuorumRule.Count count, List<Integer> ring, Node... members) {
        JoinCounts joins = new JoinCounts(
                ring.stream().collect(Collectors.toMap(node -> node, node -> rejoins.getOrDefault(node, 0L))),
                Set.of());
        WriteQuorumRule rule = WriteQuorumRule.ofRing(cluster).counted(count).inRing(ring, joins);
        List.of(members).forEach(node -> node.give(() -> node.decide(id, quorate, rule)));
    }

    /** Makes the next verdict show that this node has been in another ring meanwhile. */
    void countRejoin(Node node) {
        rejoins.merge(node.id.nodeId(), 1L, Long::sum);
    }

    private static List<Integer> nodeIds(Node... ring) {
        return Stream.of(ring).map(node -> node.id.nodeId()).toList();
    }

    /** Forms a quorate ring of these nodes with the given vote count. */
    void formCounted(WriteQuorumRule.Count count, Node... ring) {
        decide(formUndecided(ring), true, count, nodeIds(ring), ring);
    }

    /** Forms a group of these processes in a quorate ring, whose other nodes run only corosync, and lets it come to rest. */
    void formIn(List<Integer> ring, Node... members) {
        decide(
                formUndecided(members),
                true,
                new WriteQuorumRule.Count(cluster.nodes().size(), ring.size(), 0, true),
                ring,
                members);
        deliverAll();
    }

    /** Tells a process that its daemon has taken it out of the group. The test forms the next group. */
    void evict(Member member) {
        List<CpgProcessId> rest = nodes.stream()
                .map(node -> node.id)
                .filter(id -> !id.equals(member.id))
                .toList();
        sent.removeIf(message -> message.sender().equals(member));
        ((Node) member).give(() -> member.writing.membersChanged(PmxcfsGroup.DCDB, rest, false));
    }

    /** Returns whether an undelivered probe names this process. */
    boolean isProbed(Node node) {
        return sent.stream()
                .anyMatch(each -> extensionOf(each, DcdbExtensionMessage.PROBE)
                        .filter(probe -> probe.probes(node.id))
                        .isPresent());
    }

    /** Returns how many extensions of a type this process has sent that are not delivered yet. */
    long undelivered(Node node, int type) {
        return sent.stream()
                .filter(each ->
                        each.sender().equals(node) && extensionOf(each, type).isPresent())
                .count();
    }

    private static Optional<DcdbExtensionMessage> extensionOf(Sent sent, int type) {
        return PmxcfsMessage.decode(sent.message()).orThrow() instanceof PmxcfsMessage.Exchange message
                        && message.type() == type
                ? Optional.of(DcdbExtensionMessage.of(message))
                : Optional.empty();
    }

    Member member(int node) {
        return all()[node - 1];
    }

    Member[] all() {
        return nodes.stream().filter(Member.class::isInstance).toArray(Member[]::new);
    }

    Member anyMember(Random random) {
        return all()[random.nextInt(all().length)];
    }

    /** Delivers the next message to all nodes in its sender's partition. Returns false if there is none. */
    boolean deliverNext() {
        Sent next = sent.peek();
        if (next != null) {
            deliverNextTo(next.sender().partition.toArray(Node[]::new));
        }
        return next != null;
    }

    /** Delivers the next message to some nodes only, as when the ring breaks. */
    void deliverNextTo(Node... receivers) {
        Sent next = sent.remove();
        List.of(receivers).forEach(node -> node.give(() -> node.receive(next.sender().id, next.message())));
    }

    /** Drops the undelivered messages, as the loss of a ring does. */
    void dropUndelivered() {
        sent.clear();
    }

    /** Delivers until nothing is left, and returns the number of messages. */
    int deliverAll() {
        int count = 0;
        while (deliverNext() || (witness != null && witness.answerNext())) {
            if (++count > 10_000) {
                throw new AssertionError("the group does not come to rest");
            }
        }
        return count;
    }

    /** Lets some seconds pass, in which all messages are delivered. */
    void pass(int duration) {
        for (int i = 0; i < duration; i++) {
            tick();
            deliverAll();
        }
    }

    void tick() {
        seconds++;
        nodes.stream().filter(node -> !node.isStopped).forEach(Node::tick);
    }
}
