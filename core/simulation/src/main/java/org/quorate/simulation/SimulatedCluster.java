package org.quorate.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.KnetParameters;
import org.quorate.config.LinkParameters;
import org.quorate.config.Member;

/**
 * A cluster of real {@link org.quorate.engine.Node}s in virtual time. The event queue drives everything, and all
 * randomness comes from one seed, so the same seed gives the same run bit for bit (see {@link #fingerprint()}).
 */
public final class SimulatedCluster {
    private final SimulationEventQueue events = new SimulationEventQueue();
    private final SimulationFingerprint hash = new SimulationFingerprint();
    private final SimulatedNetwork network;
    private final ArrayDeque<TimerWakeup> freeWakes = new ArrayDeque<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Map<Integer, MalformedPacketSender> impostors = new HashMap<>();
    private final List<Member> members;
    private final Map<Integer, Integer> positions = new HashMap<>();
    private final int[] ports = new int[LinkParameters.MAX_LINKS];
    private final SimulationObserver observer;

    /** The levels that the observer wants. They are kept here, because a node asks several times for each packet. */
    private final Map<LogSubsystem, Set<Level>> logged = new EnumMap<>(LogSubsystem.class);

    private final long seed;
    private final long recordingBytes;
    private final RandomSource random;
    private final int mostInFlight;
    private final long mostAtOnce;
    private long nowNanos;
    private long steps;
    private long stepsNow;
    private long lastFaultNanos = -1;
    private long previousFaultNanos = -1;

    SimulatedCluster(List<SimulatedHost> hosts, long recordingBytes, long seed, SimulationObserver observer) {
        this.seed = seed;
        this.recordingBytes = recordingBytes;
        this.observer = observer;
        this.random = RandomSource.seeded(seed);
        this.network = new SimulatedNetwork(hosts.size(), events, RandomSource.seeded(random.nextLong()), this::arrive);
        mostInFlight = DatagramBounds.bound(hosts.size());
        mostAtOnce = TimeProgress.bound(hosts.size());
        for (int i = 0; i < hosts.size(); i++) {
            nodes.add(new SimulatedNode(this, i, hosts.get(i), RandomSource.seeded(random.nextLong())));
            positions.putIfAbsent(nodes.get(i).nodeId(), i);
        }
        this.members = nodes.stream().map(node -> itself(node.configuration())).toList();
        KnetParameters knet = nodes.getFirst().configuration().knet();
        for (LinkParameters link : knet.links()) {
            ports[link.link()] = link.port();
        }
        // Without authentication, only the UDP checksum protects the clients from a flipped bit.
        network.setChecksummed(!knet.crypto().isEnabled());
    }

    /** Returns a node's entry in its own corosync.conf. The files of different nodes may list different peers. */
    private static Member itself(ClusterConfiguration cluster) {
        return cluster.members().stream()
                .filter(member -> member.nodeId() == cluster.localNodeId())
                .findFirst()
                .orElseThrow();
    }

    // ---- time

    /** Returns the virtual time since the start of the run, in ns. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Runs everything that happens in the next {@code nanos} ns. */
    public void runForNanos(long nanos) {
        runUntil(nowNanos + nanos);
    }

    /** Runs everything that happens in the next {@code millis} ms. */
    public void runFor(long millis) {
        runUntil(nowNanos + millis * 1_000_000L);
    }

    private void runUntil(long endNanos) {
        while (events.nextNanos() <= endNanos) {
            step();
        }
        nowNanos = endNanos;
    }

    /**
     * Runs until the condition holds, and tests it after each event.
     *
     * @return whether it held within {@code millis} ms
     */
    public boolean runUntil(BooleanSupplier condition, long millis) {
        long endNanos = nowNanos + millis * 1_000_000L;
        while (!condition.getAsBoolean()) {
            if (events.nextNanos() > endNanos) {
                nowNanos = endNanos;
                return false;
            }
            step();
        }
        return true;
    }

    /**
     * Runs like {@link #runUntil(BooleanSupplier, long)}, but tests the condition only periodically. Use it for
     * expensive conditions.
     *
     * @param everyMillis the interval between two tests
     */
    public boolean runUntilEach(long everyMillis, BooleanSupplier condition, long millis) {
        long endNanos = nowNanos + millis * 1_000_000L;
        while (!condition.getAsBoolean()) {
            if (nowNanos >= endNanos) {
                return false;
            }
            runFor(everyMillis);
        }
        return true;
    }

    /**
     * Runs until the condition holds or a deadline is reached, and tests the condition after each event.
     *
     * @param endNanos the deadline in virtual time, or {@link Long#MAX_VALUE} for none
     * @return {@code false} if no event is left and no deadline was given, so that time cannot advance
     */
    public boolean runToNext(BooleanSupplier condition, long endNanos) {
        while (!condition.getAsBoolean()) {
            long next = events.nextNanos();
            if (next > endNanos || next == Long.MAX_VALUE) {
                nowNanos = endNanos == Long.MAX_VALUE ? nowNanos : Math.max(nowNanos, endNanos);
                return endNanos != Long.MAX_VALUE;
            }
            step();
        }
        return true;
    }

    private void step() {
        SimulationEventQueue.Event event = events.take();
        if (event.atNanos() > nowNanos) {
            nowNanos = event.atNanos();
            stepsNow = 0;
        }
        event.run();
        steps++;
        stepsNow++;
        if (stepsNow > mostAtOnce) {
            TimeProgress.check(this, stepsNow);
        }
        if (network.inFlight() > mostInFlight) {
            DatagramBounds.check(this, network.inFlight());
        }
    }

    /** Returns the number of events so far: datagram arrivals, timer expiries and scheduled actions. */
    public long steps() {
        return steps;
    }

    void wakeAt(long atNanos, SimulatedNode node, int incarnation) {
        TimerWakeup wake = freeWakes.isEmpty() ? new TimerWakeup() : freeWakes.removeLast();
        wake.node = node;
        wake.incarnation = incarnation;
        events.schedule(atNanos, wake);
    }

    /** Schedules an action at a virtual time, in ns. A time in the past means now. */
    public void schedule(long atNanos, Runnable action) {
        events.schedule(Math.max(atNanos, nowNanos), new Action(action));
    }

    // ---- the machines and the network

    public List<SimulatedNode> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /** Returns the machine with this node id. */
    public SimulatedNode node(int nodeId) {
        return nodes.get(positionOf(nodeId));
    }

    public void startAll() {
        nodes.forEach(SimulatedNode::start);
    }

    /** Changes the faults of the selected network paths. */
    public void setFaults(PathSelection paths, PathChange change) {
        onFault();
        for (int from = 0; from < nodes.size(); from++) {
            for (int to = 0; to < nodes.size(); to++) {
                for (int link = 0; from != to && link < LinkParameters.MAX_LINKS; link++) {
                    if (paths.includes(nodes.get(from).nodeId(), nodes.get(to).nodeId(), link)) {
                        network.setPath(from, to, link, change.apply(network.path(from, to, link)));
                    }
                }
            }
        }
    }

    /** Returns the faults of the path from one node to another on a link. */
    public PathFaults path(int fromNodeId, int toNodeId, int link) {
        return network.path(positionOf(fromNodeId), positionOf(toNodeId), link);
    }

    /**
     * Records that a fault was injected or repaired, in the network or on a node. All changes at one instant count as
     * one fault.
     */
    void onFault() {
        if (lastFaultNanos < nowNanos) {
            previousFaultNanos = lastFaultNanos;
            lastFaultNanos = nowNanos;
        }
    }

    /**
     * Returns when the network was last changed, or a node was last started, stopped, paused or resumed. The result is
     * in ns of virtual time, or -1 for never.
     */
    public long lastFaultNanos() {
        return lastFaultNanos;
    }

    /** Returns the time of the fault before the one of {@link #lastFaultNanos}. */
    public long previousFaultNanos() {
        return previousFaultNanos;
    }

    /** Selects network paths by sender, receiver and link. */
    @FunctionalInterface
    public interface PathSelection {
        PathSelection ALL = (from, to, link) -> true;

        boolean includes(int fromNodeId, int toNodeId, int link);
    }

    /** Computes the new faults of a path from its current ones. */
    @FunctionalInterface
    public interface PathChange {
        PathFaults apply(PathFaults faults);
    }

    /**
     * Partitions the network, so that only nodes of the same group reach each other. A node in no group is isolated.
     */
    public void partition(List<List<Integer>> groups) {
        setFaults(PathSelection.ALL, faults -> faults.withCut(true));
        for (List<Integer> group : groups) {
            setFaults((from, to, link) -> group.contains(from) && group.contains(to), faults -> faults.withCut(false));
        }
    }

    /** Reconnects all cut paths. Other faults remain. */
    public void heal() {
        setFaults(PathSelection.ALL, faults -> faults.withCut(false));
    }

    /**
     * Puts an {@link MalformedPacketSender} in the place of a stopped node until that node is started. If there already is one, it
     * switches to this kind of packets.
     */
    public void impersonate(int nodeId, MalformedPacketKind kind) {
        SimulatedNode node = node(nodeId);
        MalformedPacketSender there = impostors.get(nodeId);
        if (there != null) {
            there.switchTo(kind);
        } else if (!node.isRunning()) {
            impostors.put(nodeId, new MalformedPacketSender(this, positionOf(nodeId), node.configuration(), kind));
        }
    }

    /**
     * Captures all datagrams that are sent during the given time from now, as an eavesdropper could. An earlier capture
     * is discarded.
     */
    public void capture(long nanos) {
        network.capture(nowNanos, nowNanos + nanos);
    }

    /**
     * Sends the captured datagrams again, starting now, with their original timing. No network fault applies to them.
     */
    public void replay() {
        onFault();
        network.replay(nowNanos);
    }

    /** Sets the MTU of one link's network, in bytes including the IP header. */
    public void setMtu(int link, int bytes) {
        onFault();
        network.setMtu(link, bytes);
    }

    /** Returns the size of the largest IP packet that a link's network carries, in bytes. */
    public int mtu(int link) {
        return network.mtu(link);
    }

    /**
     * Gives every machine a new authkey, and enables encryption in its corosync.conf if that said {@code none}. A node
     * uses both when it starts or reloads.
     */
    public void changeKeys() {
        byte[] key = new byte[SimulatedClusterBuilder.KEY_BYTES];
        random.nextBytes(key, 0, key.length);
        for (SimulatedNode node : nodes) {
            node.host().changeKey(key);
        }
    }

    // ---- the run

    public long seed() {
        return seed;
    }

    /** Returns the random generator of this run, which chooses payloads and faults, for example. */
    public RandomSource random() {
        return random;
    }

    /**
     * Returns the fingerprint of everything that the nodes have done so far. It is equal for equal seeds and schedules.
     */
    public long fingerprint() {
        return hash.value();
    }

    /** Returns the number of datagrams sent so far. */
    public long datagramsSent() {
        return network.sent();
    }

    long recordingBytes() {
        return recordingBytes;
    }

    SimulationObserver observer() {
        return observer;
    }

    boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        Set<Level> levels = logged.get(subsystem);
        if (levels == null) {
            levels = EnumSet.allOf(Level.class);
            levels.removeIf(each -> !observer.isLogEnabled(subsystem, each));
            logged.put(subsystem, levels);
        }
        return levels.contains(level);
    }

    SimulationFingerprint hash() {
        return hash;
    }

    SimulatedNetwork network() {
        return network;
    }

    /**
     * Returns the index of a machine in {@link #nodes}.
     *
     * @throws IllegalArgumentException if none has this node id
     */
    public int positionOf(int nodeId) {
        Integer position = positions.get(nodeId);
        if (position == null) {
            throw new IllegalArgumentException("no node " + Integer.toUnsignedString(nodeId) + " in this cluster");
        }
        return position;
    }

    void onIncarnation(SimulatedNode node) {
        hash.add(((long) node.nodeId() << 32) | node.incarnation());
        MalformedPacketSender sender = impostors.remove(node.nodeId());
        if (sender != null) {
            sender.leave();
        }
        onFault();
        observer.onStart(node);
    }

    void onEnd(SimulatedNode node) {
        onFault();
        observer.onGone(node);
    }

    private void arrive(int from, int to, int link, byte[] buffer, int length) {
        IpAddress source = members.get(from).address(link).orElseThrow();
        MalformedPacketSender sender = impostors.get(nodes.get(to).nodeId());
        if (sender != null) {
            sender.onArrival(link, source, ports[link], buffer, length);
        } else if (nodes.get(to).answersPortUnreachable(source)) {
            IpAddress destination = members.get(to).address(link).orElseThrow();
            network.sendError(nowNanos, to, from, link)
                    .ifPresent(
                            atNanos -> schedule(atNanos, () -> nodes.get(from).onRefused(link, destination)));
        } else {
            nodes.get(to).onArrival(link, source, ports[link], buffer, length);
        }
    }

    /** The event that a node's next timer is due. These events are frequent, so they are pooled. */
    private final class TimerWakeup extends SimulationEventQueue.Event {
        private @Nullable SimulatedNode node;
        private int incarnation;

        @Override
        void run() {
            SimulatedNode due = node;
            freeWakes.addLast(this);
            if (due != null) {
                due.onWake(incarnation);
            }
        }
    }

    private static final class Action extends SimulationEventQueue.Event {
        private final Runnable action;

        Action(Runnable action) {
            this.action = action;
        }

        @Override
        void run() {
            action.run();
        }
    }
}
