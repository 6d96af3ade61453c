package org.quorate.clusterfs.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.message.TreeOperationCodec;
import org.quorate.clusterfs.tree.ContentSpool;
import org.quorate.clusterfs.tree.InMemoryTreeStore;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.WriteAdmission;

/**
 * Simulates a group with the guarantees of corosync's CPG. Members that stay together see one order of messages and
 * membership changes, and a message that was sent before a change and reached no member is delivered after it. A seeded
 * random generator schedules the deliveries.
 */
final class SimulatedCpgGroup {
    private record Sent(CpgProcessId sender, byte[] message) {}

    /** Fails if a content is read after it was discarded. */
    private static final class StrictSpool implements ContentSpool {
        private final Map<Integer, byte[]> contents = new HashMap<>();
        private int count;

        @Override
        public Supplier<byte[]> put(byte[] content) {
            int number = count++;
            contents.put(number, content);
            return () -> Objects.requireNonNull(contents.get(number), "the spool was cleared")
                    .clone();
        }

        @Override
        public void clear() {
            contents.clear();
        }
    }

    /** A node with its tree. */
    final class Node {
        final CpgProcessId id;
        final InMemoryTreeStore store = new InMemoryTreeStore();
        final Tree tree;
        final GroupReplicator groupReplicator;
        final List<String> lines = new ArrayList<>();
        final List<ReplicationEvent> events = new ArrayList<>();
        boolean silent;

        /** Whether it leads an exchange and has sent its tree, which the group has not delivered yet. */
        private boolean isSendingTree;

        private boolean wantsToJoin;
        private boolean wantsToLeave;

        Node(int nodeId, ReplicationSettings settings) throws StoreException {
            id = new CpgProcessId(nodeId, 1000 + nodeId);
            LogSink log = new LogSink() {
                @Override
                public void log(Domain domain, Level level, String text) {
                    lines.add(level.word() + ": " + text);
                }

                @Override
                public void log(ReplicationEvent event, Domain domain, Level level, String text) {
                    events.add(event);
                    log(domain, level, text);
                }
            };
            tree = Tree.create(store, log, new Stamp(0, 1000 + nodeId, 0));
            if (nodeId % 2 == 0) {
                tree.spoolAbove(0, new StrictSpool());
            }
            CpgGroupConnection connection = new CpgGroupConnection() {
                @Override
                public void join() {
                    wantsToJoin = true;
                }

                @Override
                public void leave() {
                    wantsToLeave = true;
                }

                @Override
                public boolean multicast(byte[] message) {
                    isSendingTree |= endsExchange(message);
                    if (!silent) {
                        ring(id).pending.add(new Sent(id, message));
                    }
                    return true;
                }
            };
            TreeReplication files = new TreeReplication(tree, quorum(), reload -> {}, log);
            files.setDeliveryListener((sender, operation) -> {
                if (isSendingTree) {
                    appliedEarly.add(operation.path());
                }
            });
            groupReplicator = new GroupReplicator(PmxcfsGroup.DCDB, id, files, connection, log, settings);
        }

        private void deliver(Sent sent) {
            isSendingTree &= !endsExchange(sent.message());
            groupReplicator.deliver(sent.sender(), sent.message(), now());
        }

        private void configurationChanged(List<CpgProcessId> members, boolean joined) {
            isSendingTree = false;
            groupReplicator.configurationChanged(members, joined, now());
        }

        private WriteQuorum quorum() {
            return new WriteQuorum() {
                @Override
                public boolean isQuorate() {
                    return ring(id).nodes.size() > nodes.size() / 2;
                }

                @Override
                public boolean holdsWith(List<CpgProcessId> members) {
                    return members.size() > nodes.size() / 2;
                }

                @Override
                public List<Integer> missing(List<CpgProcessId> members) {
                    return nodes.keySet().stream()
                            .filter(node -> !members.contains(node))
                            .map(CpgProcessId::nodeId)
                            .toList();
                }
            };
        }

        /** Submits an operation as a caller on the node's mount would. */
        void call(Operation operation, Consumer<Result> caller) {
            switch (new WriteAdmission(tree).decide(operation, quorum().isQuorate(), now().elapsed())) {
                case WriteAdmission.Answer answer -> caller.accept(answer.result());
                case WriteAdmission.Send send -> {
                    for (Operation ahead : send.ahead()) {
                        groupReplicator.send(
                                TreeOperationCodec.subtype(ahead),
                                TreeOperationCodec.encode(ahead),
                                now(),
                                result -> {});
                    }
                    Operation awaited = send.awaited();
                    groupReplicator.send(
                            TreeOperationCodec.subtype(awaited), TreeOperationCodec.encode(awaited), now(), caller);
                }
            }
        }
    }

    /** A set of nodes that can reach each other. */
    private static final class Ring {
        final Set<CpgProcessId> nodes = new HashSet<>();
        final Deque<Sent> pending = new ArrayDeque<>();
        /** The members of the group, in order of joining. */
        final List<CpgProcessId> members = new ArrayList<>();
    }

    final Map<CpgProcessId, Node> nodes = new LinkedHashMap<>();

    /** The paths that the leader of an exchange has changed before the other members had its tree, as the leader of pmxcfs does. */
    final Set<TreePath> appliedEarly = new HashSet<>();

    private final Random random;
    private List<Ring> rings = new ArrayList<>();
    private long seconds = 1_700_000_000L;

    SimulatedCpgGroup(int count, long seed, ReplicationSettings settings) throws StoreException {
        random = new Random(seed);
        Ring ring = new Ring();
        rings.add(ring);
        for (int i = 1; i <= count; i++) {
            Node node = new Node(i, settings);
            nodes.put(node.id, node);
            ring.nodes.add(node.id);
        }
        nodes.values().forEach(node -> node.groupReplicator.start(now()));
        settle();
    }

    ClockReading now() {
        return new ClockReading((int) seconds, seconds);
    }

    Node node(int nodeId) {
        return node(new CpgProcessId(nodeId, 1000 + nodeId));
    }

    private Node node(CpgProcessId id) {
        return present(nodes, id);
    }

    private static boolean endsExchange(byte[] message) {
        return PmxcfsMessage.decode(message) instanceof Decoded.Value<PmxcfsMessage>(PmxcfsMessage.Exchange exchange)
                && exchange.type() == PmxcfsMessage.UPDATE_COMPLETE;
    }

    private static <K, V> V present(Map<K, V> map, K key) {
        return Objects.requireNonNull(map.get(key), () -> "nothing for " + key);
    }

    private Ring ring(CpgProcessId node) {
        return rings.stream()
                .filter(ring -> ring.nodes.contains(node))
                .findFirst()
                .orElseThrow();
    }

    /** Advances the time by one second. */
    void tick() {
        seconds++;
        nodes.values().forEach(node -> node.groupReplicator.tick(now()));
    }

    /** Delivers one message or one requested membership change. Returns false if there is nothing to do. */
    boolean step() {
        for (Ring ring : rings) {
            if (!ring.pending.isEmpty()) {
                deliver(ring, ring.pending.remove());
                return true;
            }
            for (CpgProcessId id : ring.nodes.stream().sorted().toList()) {
                if (changeMembership(ring, node(id))) {
                    return true;
                }
            }
        }
        return false;
    }

    private void deliver(Ring ring, Sent sent) {
        for (CpgProcessId member : List.copyOf(ring.members)) {
            node(member).deliver(sent);
        }
    }

    private boolean changeMembership(Ring ring, Node node) {
        if (node.wantsToLeave) {
            node.wantsToLeave = false;
            List<CpgProcessId> told = List.copyOf(ring.members);
            if (ring.members.remove(node.id)) {
                told.forEach(member -> node(member).configurationChanged(List.copyOf(ring.members), false));
            }
            return true;
        }
        if (node.wantsToJoin) {
            node.wantsToJoin = false;
            ring.members.add(node.id);
            configure(ring, true);
            return true;
        }
        return false;
    }

    private void configure(Ring ring, boolean joined) {
        List<CpgProcessId> present = List.copyOf(ring.members);
        present.forEach(member -> node(member).configurationChanged(present, joined));
    }

    /** Changes the membership of a whole group several times before any message is delivered, as the joins of a cold start do. */
    void changeMembershipInBurst(int times) {
        for (int i = 0; i < times; i++) {
            configure(rings.getFirst(), true);
        }
    }

    /** Delivers until nothing is left to do. */
    void settle() {
        for (int i = 0; step(); i++) {
            if (i > 100_000) {
                throw new AssertionError("the group does not come to rest");
            }
        }
    }

    /**
     * Partitions or merges the network: each node goes to the partition that {@code parts} names.
     *
     * @param alike whether all partitions have received the same in-flight messages, as with "safe" delivery
     */
    void cut(Map<Integer, Integer> parts, boolean alike) {
        Map<Integer, Ring> next = new LinkedHashMap<>();
        for (Ring old : rings) {
            // Each partition has received some of the in-flight messages. That includes every message that one of its
            // members sent and any node received, because a sender keeps its own. Messages that no node has received
            // are resent.
            List<Sent> pending = new ArrayList<>(old.pending);
            Map<Integer, Integer> received = new LinkedHashMap<>();
            int all = random.nextInt(pending.size() + 1);
            old.nodes.forEach(id -> received.computeIfAbsent(
                    present(parts, id.nodeId()), part -> alike ? all : random.nextInt(pending.size() + 1)));
            int most =
                    received.values().stream().mapToInt(Integer::intValue).max().orElse(0);
            for (CpgProcessId id : old.members) {
                int part = present(parts, id.nodeId());
                for (int i = 0; i < most; i++) {
                    Sent sent = pending.get(i);
                    if (i < present(received, part)
                            || present(parts, sent.sender().nodeId()) == part) {
                        node(id).deliver(sent);
                    }
                }
            }
            List<Sent> unsent = new ArrayList<>(old.pending).subList(most, old.pending.size());
            for (CpgProcessId id : old.nodes) {
                Ring ring = next.computeIfAbsent(present(parts, id.nodeId()), part -> new Ring());
                ring.nodes.add(id);
                if (old.members.contains(id)) {
                    ring.members.add(id);
                }
            }
            for (Sent sent : unsent) {
                present(next, present(parts, sent.sender().nodeId())).pending.add(sent);
            }
        }
        List<Ring> olds = rings;
        rings = new ArrayList<>(next.values());
        for (Ring ring : rings) {
            ring.members.sort(null);
            boolean joined = olds.stream().noneMatch(old -> old.members.containsAll(ring.members));
            configure(ring, joined);
        }
    }
}
