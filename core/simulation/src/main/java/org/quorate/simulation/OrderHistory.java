package org.quorate.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.Endian;
import org.quorate.engine.CpgConfiguration;
import org.quorate.services.cpg.CpgChangeReason;
import org.quorate.services.cpg.CpgMember;

/**
 * Sends cpg messages that are all unique, and records what each client receives. It checks the guarantees of agreed
 * delivery (spec 20 §5.8, extended virtual synchrony):
 *
 * <ul>
 *   <li>No message is invented, altered or delivered twice.
 *   <li>The messages of one sender arrive in the order in which they were sent.
 *   <li>There is one total order of all messages that is consistent with the deliveries of every client.
 *   <li>A client that stays alive delivers its own messages.
 * </ul>
 */
public final class OrderHistory implements SimulationObserver {
    /**
     * The size of the header of each message, in bytes. It holds the node id, the incarnation of the client and the
     * message number.
     */
    private static final int HEADER = 16;

    private static final int NOISE_BYTES = 1 << 20;
    /** Random bytes. Every payload is a slice of this array, so verifying a payload takes only a comparison. */
    private static final byte[] NOISE = noise();

    private static final byte[] GROUP = {'o', 'r', 'd', 'e', 'r'};
    private static final int FIRST_CLIENT = 1;
    private static final int FIRST_PID = 1000;

    private final Map<ClientId, Long> numbers = new HashMap<>();
    private final Map<ClientId, List<MessageId>> delivered = new LinkedHashMap<>();
    private final Map<ClientId, Map<ClientId, Long>> lastOfSender = new HashMap<>();
    private long accepted;
    private long deliveries;
    private @Nullable String violation;

    /**
     * One incarnation of a client. Each join starts a new one.
     *
     * @param life counts the joins of all clients of this node, across restarts of the node
     */
    public record ClientId(int nodeId, int life) {}

    /** Identifies a message by its sender and its sequence number at that sender. */
    public record MessageId(ClientId sender, long number) {
        @Override
        public String toString() {
            return "message " + number + " of node " + sender.nodeId + "'s client " + sender.life;
        }
    }

    private record ClientSlot(int nodeId, int incarnation, long client) {}

    /** A client as the members of its group see it. */
    public record MemberId(int nodeId, int pid) implements Comparable<MemberId> {
        @Override
        public int compareTo(MemberId other) {
            return nodeId != other.nodeId
                    ? Integer.compareUnsigned(nodeId, other.nodeId)
                    : Integer.compare(pid, other.pid);
        }

        @Override
        public String toString() {
            return nodeId + ":" + pid;
        }
    }

    private final Map<ClientSlot, ClientId> seats = new HashMap<>();
    private final Map<ClientSlot, SortedSet<MemberId>> views = new HashMap<>();
    private final Set<ClientSlot> left = new HashSet<>();
    private final Map<Integer, Integer> livesOfNode = new HashMap<>();

    // ---- what clients do

    /** Joins the node's first client to the test group, unless it is already a member. */
    public void join(SimulatedNode node) {
        join(node, FIRST_CLIENT);
    }

    /**
     * Joins a client to the test group, unless it is already a member.
     *
     * @param client the number of the client, 1 or more
     */
    public void join(SimulatedNode node, int client) {
        ClientSlot clientSlot = seat(node, client);
        if (seats.containsKey(clientSlot)) {
            return;
        }
        node.input(running -> {
            if (left.remove(clientSlot)) {
                running.cpgDisconnect(node.clockNanos(), client);
            }
            // The client is registered before it joins, because its first configuration may arrive within the call.
            ClientId id = new ClientId(node.nodeId(), livesOfNode.merge(node.nodeId(), 1, Integer::sum));
            seats.put(clientSlot, id);
            StatusCode status = running.cpgJoin(node.clockNanos(), client, pidOf(node.nodeId(), client), GROUP);
            if (status != StatusCode.OK) {
                seats.remove(clientSlot);
            }
            if (status != StatusCode.OK && status != StatusCode.TRY_AGAIN && status != StatusCode.EXIST) {
                violate(node + ": client " + client + " could not join: " + status);
            }
        });
    }

    /** Makes the client leave the group cleanly, if it is a member. */
    public void leave(SimulatedNode node, int client) {
        if (seats.containsKey(seat(node, client))) {
            node.input(running -> {
                StatusCode status = running.cpgLeave(node.clockNanos(), client);
                // BUSY means that its join has not been delivered yet (spec 30 §3.2).
                if (status != StatusCode.OK
                        && status != StatusCode.TRY_AGAIN
                        && status != StatusCode.BUSY
                        && status != StatusCode.NOT_EXIST) {
                    violate(node + ": client " + client + " could not leave: " + status);
                }
            });
        }
    }

    /**
     * Records a client's view of its group. A client that leaves counts as a member until its group reports that it has
     * left.
     */
    @Override
    public void onConfiguration(SimulatedNode node, long client, CpgConfiguration change) {
        views.put(
                seat(node, client),
                change.members().stream()
                        .map(member -> new MemberId(member.nodeId(), member.pid()))
                        .collect(Collectors.toCollection(TreeSet::new)));
        for (CpgMember member : change.left()) {
            // An exit that has this client's pid is that of its predecessor, whose join was still queued.
            if (member.nodeId() == node.nodeId()
                    && member.pid() == pidOf(node.nodeId(), client)
                    && member.reason() == CpgChangeReason.LEAVE) {
                ClientSlot clientSlot = seat(node, client);
                if (seats.remove(clientSlot) != null) {
                    left.add(clientSlot);
                }
            }
        }
    }

    /** Kills the client's process. */
    public void die(SimulatedNode node, int client) {
        if (seats.remove(seat(node, client)) != null) {
            node.input(running -> running.cpgDisconnect(node.clockNanos(), client));
        }
    }

    /** Returns the process id that the other members see. */
    public static int pidOf(int nodeId, long client) {
        return FIRST_PID + nodeId + 1000 * (int) (client - FIRST_CLIENT);
    }

    private static ClientSlot seat(SimulatedNode node, long client) {
        return new ClientSlot(node.nodeId(), node.incarnation(), client);
    }

    /** Sends a message from the node's first client, like {@link #send(SimulatedNode, int, int)}. */
    public boolean send(SimulatedNode node, int length) {
        return send(node, FIRST_CLIENT, length);
    }

    /**
     * Sends one message of {@code length} bytes, 16 or more.
     *
     * @return whether the node accepted it
     */
    public boolean send(SimulatedNode node, int client, int length) {
        ClientId sender = seats.get(seat(node, client));
        if (sender == null) {
            return false;
        }
        long number = numbers.getOrDefault(sender, 0L);
        byte[] message = encode(new MessageId(sender, number), length);
        boolean[] taken = new boolean[1];
        node.input(running -> {
            // The message is counted before it is sent, because a node that is alone delivers it within the call.
            numbers.put(sender, number + 1);
            taken[0] = running.cpgSend(node.clockNanos(), client, message, 0, message.length) == StatusCode.OK;
            if (!taken[0]) {
                numbers.put(sender, number);
            }
        });
        if (taken[0]) {
            accepted++;
        }
        return taken[0];
    }

    private static byte[] encode(MessageId id, int length) {
        byte[] message = new byte[Math.max(length, HEADER)];
        Endian.LITTLE.putInt(message, 0, id.sender().nodeId());
        Endian.LITTLE.putInt(message, 4, id.sender().life());
        Endian.LITTLE.putLong(message, 8, id.number());
        for (int at = HEADER, from = noiseOf(id); at < message.length; from = 0) {
            int part = Math.min(message.length - at, NOISE.length - from);
            System.arraycopy(NOISE, from, message, at, part);
            at += part;
        }
        return message;
    }

    /** Returns whether the payload after the header is what was sent. */
    private static boolean isUnaltered(MessageId id, byte[] buffer, int offset, int length) {
        int end = offset + length;
        for (int at = offset + HEADER, from = noiseOf(id); at < end; from = 0) {
            int part = Math.min(end - at, NOISE.length - from);
            if (!Arrays.equals(NOISE, from, from + part, buffer, at, at + part)) {
                return false;
            }
            at += part;
        }
        return true;
    }

    private static byte[] noise() {
        byte[] noise = new byte[NOISE_BYTES];
        RandomSource.seeded(NOISE_BYTES).nextBytes(noise, 0, noise.length);
        return noise;
    }

    /**
     * Returns the offset of a message's payload in {@link #NOISE}. Consecutive messages of one sender get unrelated
     * offsets.
     */
    private static int noiseOf(MessageId id) {
        return (int) RandomSource.seeded(pattern(id)).nextLong() & (NOISE_BYTES - 1);
    }

    private static long pattern(MessageId id) {
        return ((long) id.sender().nodeId() << 48) ^ ((long) id.sender().life() << 32) ^ id.number();
    }

    /** Returns the id of the test message in these bytes, or {@code null} if they are too short to be one. */
    public static @Nullable MessageId identify(byte[] buffer, int offset, int length) {
        if (length < HEADER) {
            return null;
        }
        ClientId sender = new ClientId(Endian.LITTLE.getInt(buffer, offset), Endian.LITTLE.getInt(buffer, offset + 4));
        return new MessageId(sender, Endian.LITTLE.getLong(buffer, offset + 8));
    }

    // ---- what clients see

    /** Records a delivery. It never throws, because the exception would look like a failure of the node. */
    @Override
    public void onMessage(
            SimulatedNode node, long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        deliveries++;
        MessageId id = identify(buffer, offset, length);
        if (left.contains(seat(node, client))) {
            return; // As with corosync, a client that has left receives messages until it closes its connection (spec
            // 30 §3.2).
        }
        ClientId receiver = seats.get(seat(node, client));
        if (id == null || receiver == null) {
            violate(node + " delivered " + length + " bytes "
                    + (id == null ? "that nobody sent" : "to its client " + client + ", which has not joined"));
            return;
        }
        if (id.number() < 0 || id.number() >= numbers.getOrDefault(id.sender(), 0L)) {
            violate(node + " delivered " + id + ", which nobody sent");
            return;
        }
        if (!isUnaltered(id, buffer, offset, length) || id.sender().nodeId() != senderNodeId) {
            violate(node + " delivered " + id + " with altered content");
            return;
        }
        Long before =
                lastOfSender.computeIfAbsent(receiver, key -> new HashMap<>()).put(id.sender(), id.number());
        if (before != null && before >= id.number()) {
            violate(node + " delivered " + id + (before == id.number() ? " twice" : " after number " + before));
        }
        delivered.computeIfAbsent(receiver, key -> new ArrayList<>()).add(id);
    }

    private void violate(String text) {
        if (violation == null) {
            violation = text;
        }
    }

    /** Returns how many messages the node has accepted from its current first client. */
    public long sentBy(SimulatedNode node) {
        ClientId client = seats.get(seat(node, FIRST_CLIENT));
        return client == null ? 0 : numbers.getOrDefault(client, 0L);
    }

    /** Returns the latest view of the group of each client that is a member and whose node is running. */
    public SortedMap<MemberId, SortedSet<MemberId>> viewsOfLiveClients(SimulatedCluster cluster) {
        SortedMap<MemberId, SortedSet<MemberId>> living = new TreeMap<>();
        seats.keySet().forEach(clientSlot -> {
            SimulatedNode node = cluster.node(clientSlot.nodeId());
            if (node.isRunning() && node.incarnation() == clientSlot.incarnation()) {
                living.put(
                        new MemberId(clientSlot.nodeId(), pidOf(clientSlot.nodeId(), clientSlot.client())),
                        views.getOrDefault(clientSlot, new TreeSet<>()));
            }
        });
        return living;
    }

    /** Returns how many messages all nodes have accepted. */
    public long accepted() {
        return accepted;
    }

    /** Returns how many messages have been delivered to all clients. */
    public long deliveries() {
        return deliveries;
    }

    // ---- checks

    /**
     * Checks for the violations that concern a single message.
     *
     * @throws AssertionError naming the first violation
     */
    public void checkEachStep() {
        if (violation != null) {
            throw new AssertionError("OrderHistory: " + violation);
        }
    }

    /**
     * Checks everything recorded so far: each message, and that one total order is consistent with all clients.
     *
     * @throws AssertionError naming the first violation
     */
    public void check() {
        checkEachStep();
        checkOneOrder();
    }

    /**
     * Checks that the node's current clients have delivered all their own messages. Call it only when the cluster is
     * idle.
     */
    public void checkSelfDelivery(SimulatedNode node) {
        seats.forEach((clientSlot, client) -> {
            if (clientSlot.nodeId() == node.nodeId() && clientSlot.incarnation() == node.incarnation()) {
                checkSelfDelivery(client);
            }
        });
    }

    private void checkSelfDelivery(ClientId self) {
        Set<MessageId> seen = new HashSet<>(delivered.getOrDefault(self, List.of()));
        for (long number = 0; number < numbers.getOrDefault(self, 0L); number++) {
            if (!seen.contains(new MessageId(self, number))) {
                throw new AssertionError("OrderHistory: client " + self.life() + " of node " + self.nodeId()
                        + " never delivered its own message " + number);
            }
        }
    }

    /**
     * Checks that a total order exists. The deliveries of each client form a chain, and the union of all chains must
     * have no cycle.
     */
    private void checkOneOrder() {
        Map<MessageId, Set<MessageId>> successors = new HashMap<>();
        Map<MessageId, Integer> predecessors = new HashMap<>();
        for (List<MessageId> chain : delivered.values()) {
            for (int i = 0; i < chain.size(); i++) {
                predecessors.putIfAbsent(chain.get(i), 0);
                if (i > 0
                        && successors
                                .computeIfAbsent(chain.get(i - 1), key -> new HashSet<>(2))
                                .add(chain.get(i))) {
                    predecessors.merge(chain.get(i), 1, Integer::sum);
                }
            }
        }
        ArrayDeque<MessageId> free = new ArrayDeque<>();
        predecessors.forEach((message, count) -> {
            if (count == 0) {
                free.add(message);
            }
        });
        int ordered = 0;
        while (!free.isEmpty()) {
            ordered++;
            for (MessageId next : successors.getOrDefault(free.remove(), Set.of())) {
                if (predecessors.merge(next, -1, Integer::sum) == 0) {
                    free.add(next);
                }
            }
        }
        if (ordered < predecessors.size()) {
            throw new AssertionError("OrderHistory: " + describeDisagreement());
        }
    }

    private String describeDisagreement() {
        List<ClientId> clients = new ArrayList<>(delivered.keySet());
        for (int a = 0; a < clients.size(); a++) {
            for (int b = a + 1; b < clients.size(); b++) {
                String difference = difference(clients.get(a), clients.get(b));
                if (difference != null) {
                    return difference;
                }
            }
        }
        return "no single order agrees with what all clients delivered, though any two of them agree";
    }

    private @Nullable String difference(ClientId a, ClientId b) {
        Set<MessageId> ofA = new HashSet<>(delivered.getOrDefault(a, List.of()));
        List<MessageId> common = new ArrayList<>(delivered.getOrDefault(b, List.of()));
        common.removeIf(id -> !ofA.contains(id));
        Set<MessageId> shared = new HashSet<>(common);
        int at = 0;
        for (MessageId id : delivered.getOrDefault(a, List.of())) {
            if (shared.contains(id) && !common.get(at++).equals(id)) {
                return a + " and " + b + " disagree on the order: " + id + " and " + common.get(at - 1);
            }
        }
        return null;
    }
}
