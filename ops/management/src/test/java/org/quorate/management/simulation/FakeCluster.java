package org.quorate.management.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;

/** Simulated machines with one virtual clock. Everything runs in the calling thread, so a run is repeatable. */
final class FakeCluster {
    static final String QNETD = "10.0.0.100";

    private record Event(Instant due, long order, Runnable action) {}

    final List<FakeNode> nodes = new ArrayList<>();
    final List<String> transcript = new ArrayList<>();
    final Set<String> qnetdInvitations = new HashSet<>();
    final QuorumChecker checker = new QuorumChecker(this);

    /** The version of pve-manager that all nodes announce. */
    String proxmoxVersion = "";

    final FakeInspection inspection = new FakeInspection();
    final FakeCeph ceph = new FakeCeph(this);

    /** The machines that a test keeps off during a rolling operation. */
    final Set<String> offOnPurpose = new HashSet<>();

    /** Why Proxmox refuses to move a guest, by service id. */
    final Map<String, String> refusedMoves = new HashMap<>();

    /** The node to which a rule keeps pulling the HA services, or empty. */
    String preferredNode = "";

    final RandomSource random;
    final TestKeys keys;
    boolean isQnetdUp = true;
    /** For how long the eviction of a node holds up each reload, and the departure of a killed node. */
    Duration ringDelay = Duration.ZERO;
    /** A counter that grows with every change of a file, a unit or a ring. */
    long changes;

    @Nullable
    FaultPlan plan;

    private final Map<String, IpAddress> names = new HashMap<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparing(Event::due).thenComparingLong(Event::order));
    private Instant now;
    private long sequence;

    FakeCluster() {
        this(Instant.parse("2030-01-01T00:00:00Z"), new TestKeys());
    }

    private FakeCluster(Instant now, TestKeys keys) {
        this.now = now;
        this.keys = keys;
        random = RandomSource.seeded(now.getEpochSecond());
    }

    /** Returns a cluster with the same disks, in which the machines that are on here have just booted. */
    FakeCluster copy() {
        FakeCluster copy = new FakeCluster(now.plusSeconds(1), keys.copy());
        copy.names.putAll(names);
        copy.isQnetdUp = isQnetdUp;
        nodes.forEach(node -> copy.nodes.add(new FakeNode(copy, node.label, node.addresses, new TreeMap<>(node.disk))));
        nodes.stream()
                .filter(node -> node.isOn)
                .forEach(node -> copy.node(node.label).boot(false));
        return copy;
    }

    /** Installs a machine that has the addresses 10.0.0.N, 10.0.1.N and 10.0.2.N. Its name resolves to the first. */
    FakeNode addMachine(String label, String name, int number) {
        return addMachine(label, name, "10.0.0." + number, "10.0.1." + number, "10.0.2." + number);
    }

    FakeNode addMachine(String label, String name, String... hosts) {
        List<IpAddress> addresses = Stream.of(hosts).map(IpAddress::of).toList();
        FakeNode node = new FakeNode(this, label, addresses, new TreeMap<>());
        nodes.add(node);
        addName(name, node);
        node.install(name);
        node.boot(true);
        idle();
        return node;
    }

    void addName(String name, FakeNode node) {
        names.put(name, node.addresses.getFirst());
    }

    FakeNode node(String label) {
        return nodes.stream()
                .filter(node -> node.label.equals(label))
                .findFirst()
                .orElseThrow();
    }

    List<IpAddress> resolve(String name) {
        return Stream.ofNullable(names.containsKey(name) ? names.get(name) : IpAddress.parse(name))
                .toList();
    }

    /** Returns the running machine that has this name or address. */
    @Nullable
    FakeNode reachable(String host) {
        List<IpAddress> wanted = resolve(host);
        return nodes.stream()
                .filter(node -> node.isOn && !Collections.disjoint(node.addresses, wanted))
                .findFirst()
                .orElse(null);
    }

    Instant now() {
        return now;
    }

    void after(Duration delay, Runnable action) {
        events.add(new Event(now.plus(delay), sequence++, action));
    }

    /** Runs the events that become due, and then the {@link NodeReconciler} of each machine. */
    void advance(Duration time) {
        now = now.plus(time);
        while (!events.isEmpty() && !events.element().due.isAfter(now)) {
            events.remove().action.run();
        }
        nodes.forEach(FakeNode::runUpkeep);
    }

    /** Lets time pass until nothing changes any more, which includes the timeouts of locks, joins and temporary files. */
    void idle() {
        for (Duration wait : List.of(Duration.ZERO, Duration.ofSeconds(125), Duration.ofMinutes(61))) {
            long before = changes;
            advance(wait);
            for (int round = 0; before != changes || !events.isEmpty(); round++) {
                if (round == 100) {
                    throw new AssertionError("the cluster does not come to rest");
                }
                before = changes;
                advance(Duration.ofSeconds(2));
            }
        }
    }

    void onDiskChange(String path) {
        changes++;
        if (path.startsWith("/etc/corosync/")) {
            checker.check();
            nodes.forEach(AuthkeyChecker::check);
        }
    }

    /** Brings the rings, the votes of the QDevice and the trees in line with which daemons run and reach each other. */
    void formRings() {
        changes++;
        List<List<FakeCorosync>> rings = partition();
        for (List<FakeCorosync> ring : rings) {
            for (FakeCorosync member : ring) {
                if (member.isTooOldFor(ring)) {
                    member.node.console(false).print("[corosync exits, because its config_version is too low]");
                    member.node.units.stop("corosync");
                    return;
                }
            }
        }
        List<FakeCorosync> largest =
                rings.stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
        for (List<FakeCorosync> ring : rings) {
            boolean isNew = !ring.equals(ring.getFirst().ring);
            if (isNew) {
                FakeCorosync.install(ring, new RingId(ring.getFirst().id, ++sequence));
            }
            ring.forEach(member ->
                    member.updateDevice(member.node.units.isDeviceRunning(), isQnetdUp && ring.equals(largest)));
            if (isNew) {
                ring.forEach(member -> member.node.pmxcfs.exchangeState());
            }
        }
        checker.check();
    }

    private List<List<FakeCorosync>> partition() {
        List<List<FakeCorosync>> rings = new ArrayList<>();
        for (FakeNode node : nodes) {
            FakeCorosync corosync = node.corosync;
            if (corosync != null) {
                rings.stream()
                        .filter(ring -> ring.stream()
                                .noneMatch(member -> member.linksTo(corosync).isEmpty()))
                        .findFirst()
                        .ifPresentOrElse(
                                ring -> ring.add(corosync), () -> rings.add(new ArrayList<>(List.of(corosync))));
            }
        }
        return rings;
    }
}
