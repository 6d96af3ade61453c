package org.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A ring of corosync and Quorate nodes, numbered from 1, each in its own network namespace. Nothing runs before
 * {@link #startAll}. {@link #close} removes all processes and namespaces, but keeps the files below the work directory
 * for inspection.
 */
public final class Cluster implements AutoCloseable {
    private static final Duration USUAL_MERGE = Duration.ofSeconds(10);
    /** This is longer than a link takes to go down in a ring with short timeouts. */
    private static final Duration LINK_DOWN = Duration.ofSeconds(3);

    /**
     * Whether every node runs corosync. This helps to distinguish a wrong expectation in a test from a bug in Quorate.
     */
    private static final boolean ORACLE_ONLY = Boolean.getBoolean("interop.oracleOnly");

    private static final Map<String, Integer> USES = new ConcurrentHashMap<>();

    private final BridgedTestNetwork network;
    private final RingSettings settings;
    private final SequencedMap<Integer, ClusterNode> nodes = new LinkedHashMap<>();
    private final List<CpgClient> clients = new ArrayList<>();
    private final List<QnetdTestProcess> arbiters = new ArrayList<>();
    private final Map<Integer, TestNetworkNamespace> serverMachines = new HashMap<>();
    private final List<QdeviceTestProcess> devices = new ArrayList<>();

    private Cluster(BridgedTestNetwork network, RingSettings settings) {
        this.network = network;
        this.settings = settings;
    }

    /** Prepares a ring whose files go to the directory {@code name}. */
    public static Cluster of(String name, RingSettings settings, NodeImplementation... kinds) {
        BridgedTestNetwork network = BridgedTestNetwork.withLinks(settings.links());
        Cluster cluster = new Cluster(network, settings);
        try {
            cluster.addNodes(workDirectory().resolve(unique(name)), Arrays.asList(kinds));
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    /**
     * Returns a unique directory name, so that a second ring does not wipe the logs of a first one that may have
     * failed. The last ten directories of each name are kept.
     */
    private static String unique(String name) {
        int use = USES.merge(name, 1, (last, _) -> last % 10 + 1);
        return use == 1 ? name : name + '-' + use;
    }

    static Path workDirectory() {
        return Path.of(System.getProperty("interop.directory", "target/interop"))
                .toAbsolutePath();
    }

    private void addNodes(Path directory, List<NodeImplementation> kinds) {
        deleteTree(directory);
        byte[] authkey = authkey(1);
        List<Integer> ids = new ArrayList<>();
        for (int id = 1; id <= kinds.size(); id++) {
            ids.add(id);
        }
        for (int id : ids) {
            TestNetworkNamespace namespace = network.addNamespace(id);
            if (settings.ipv6()) {
                namespace.addIpv6();
            }
            Path own = directory.resolve("node" + id);
            ClusterNode node = switch (ORACLE_ONLY ? NodeImplementation.REAL : kinds.get(id - 1)) {
                case REAL -> new CorosyncTestNode(id, namespace, own);
                case QUORATE -> new QuorateNode(id, namespace, own);
            };
            node.writeFiles(settings.text(ids, own.toString()), authkey);
            nodes.put(id, node);
        }
    }

    /** Gives one stopped node a configuration that differs from that of the others. */
    public void rewriteConfig(int id, RingSettings own) {
        ClusterNode node = node(id);
        node.writeFiles(own.text(List.copyOf(nodes.keySet()), node.directory().toString()), authkey(1));
    }

    /** Gives these nodes, running or not, a nodelist that contains only them. */
    public void list(List<Integer> ids, RingSettings shared) {
        for (int id : ids) {
            node(id).writeFiles(shared.text(ids, node(id).directory().toString()), authkey(1));
        }
    }

    /** Gives every node, running or not, the same new configuration and key, as before a reload. */
    public void rewriteAll(RingSettings shared, byte[] authkey) {
        for (ClusterNode node : nodes.sequencedValues()) {
            node.writeFiles(
                    shared.text(List.copyOf(nodes.keySet()), node.directory().toString()), authkey);
        }
    }

    /** Returns an authkey, which is different for each {@code variant}. */
    public static byte[] authkey(int variant) {
        byte[] key = new byte[256];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (i * 31 + variant);
        }
        return key;
    }

    /** Starts corosync-qnetd for the ring's QDevices, on a separate machine. */
    public QnetdTestProcess startQnetd() {
        return startQnetd(NodeImplementation.REAL);
    }

    /** Works like {@link #startQnetd()}, but with the given implementation. */
    public QnetdTestProcess startQnetd(NodeImplementation implementation) {
        return startQnetd(implementation, QnetdTestProcess.MACHINE, "-s off");
    }

    QnetdTestProcess startQnetd(NodeImplementation implementation, int machine, String options) {
        QnetdTestProcess arbiter = new QnetdTestProcess(
                serverMachines.computeIfAbsent(machine, network::addNamespace),
                node(1).directory().resolveSibling("qnetd" + machine),
                QdeviceTestProcess.command(implementation, "qnetd -f " + options));
        arbiters.add(arbiter);
        return arbiter;
    }

    /** Starts the QDevice of a running node that is in a ring. */
    public QdeviceTestProcess startQdevice(int id) {
        return startQdevice(NodeImplementation.REAL, id);
    }

    /** Works like {@link #startQdevice(int)}, but with the given implementation. */
    public QdeviceTestProcess startQdevice(NodeImplementation implementation, int id) {
        return startQdevice(implementation, id, "");
    }

    QdeviceTestProcess startQdevice(NodeImplementation implementation, int id, String options) {
        node(id).awaitTakesClients();
        QdeviceTestProcess device =
                new QdeviceTestProcess(node(id), QdeviceTestProcess.command(implementation, "qdevice -f " + options));
        devices.add(device);
        return device;
    }

    public RingSettings settings() {
        return settings;
    }

    public Collection<ClusterNode> nodes() {
        return nodes.sequencedValues();
    }

    public ClusterNode node(int id) {
        ClusterNode node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("no node " + id);
        }
        return node;
    }

    public Stream<CorosyncTestNode> realNodes() {
        return nodes.values().stream()
                .filter(CorosyncTestNode.class::isInstance)
                .map(CorosyncTestNode.class::cast);
    }

    public Stream<QuorateNode> quorateNodes() {
        return nodes.values().stream().filter(QuorateNode.class::isInstance).map(QuorateNode.class::cast);
    }

    public NetworkFaultInjector faults() {
        return new NetworkFaultInjector(network, this);
    }

    public void startAll() {
        nodes.values().forEach(ClusterNode::start);
    }

    /**
     * Starts every node and waits until all are in one ring. Returns the time from the moment the last node had
     * configured its links until the ring formed, according to the logs. The startup time of the processes is excluded
     * because it is not a property of the protocol.
     */
    public Duration form() {
        startAll();
        LoggedMembership ring = awaitRingOfAll(Duration.ofMinutes(1));
        long linksReady = nodes.values().stream()
                .flatMap(node -> node.log().linesWith("Configured link number"))
                .mapToLong(NodeLog::millis)
                .max()
                .orElseThrow();
        return Duration.ofMillis(ring.formedMillis() - linksReady);
    }

    private int[] idsOfAll() {
        return nodes.keySet().stream().mapToInt(Integer::intValue).toArray();
    }

    /** Waits until each of these nodes reports a ring of exactly these nodes, and returns that membership. */
    public LoggedMembership awaitRing(Duration limit, int... ids) {
        List<Integer> members = Arrays.stream(ids).boxed().toList();
        Deadline.in(limit)
                .await(
                        "one ring of " + members,
                        () -> {
                            demandRunning(members);
                            return areOneRing(members);
                        },
                        this::describe);
        return node(ids[0]).log().lastMembership().orElseThrow();
    }

    private void demandRunning(List<Integer> ids) {
        for (int id : ids) {
            if (!node(id).isRunning()) {
                throw new AssertionError(
                        node(id) + " is not running: " + node(id).standardOutput() + "\n" + describe());
            }
        }
    }

    public LoggedMembership awaitRingOfAll(Duration limit) {
        return awaitRing(limit, idsOfAll());
    }

    /**
     * Removes all faults and waits until all nodes are in one ring. If the links to two hosts come up at the same
     * moment, corosync can be left permanently without an active link to one of them ({@link NodeLog#isBlindTo}). Such
     * a path is cut once more, which makes it come up properly.
     */
    public LoggedMembership healAndAwaitRingOfAll(Duration limit) {
        faults().heal();
        List<Integer> all = List.copyOf(nodes.keySet());
        if (!Deadline.in(USUAL_MERGE).isMetBy(() -> areOneRing(all))) {
            cutBlindPathsOnceMore();
        }
        return awaitRingOfAll(limit);
    }

    private void cutBlindPathsOnceMore() {
        Map<NetworkFaultInjector.LinkPath, Double> blind = blindPaths();
        if (!blind.isEmpty()) {
            System.out.println(
                    "[interop] a corosync node has no active link to a host although a link is up; cutting again: "
                            + blind.keySet());
            faults().lose(blind);
            Deadline.in(LINK_DOWN).elapse();
            faults().heal();
        }
    }

    private Map<NetworkFaultInjector.LinkPath, Double> blindPaths() {
        Map<NetworkFaultInjector.LinkPath, Double> blind = new HashMap<>();
        for (ClusterNode node : nodes.values()) {
            for (ClusterNode other : nodes.values()) {
                if (node.log().isBlindTo(other.id())) {
                    for (int link = 0; link < node.namespace().links(); link++) {
                        blind.put(new NetworkFaultInjector.LinkPath(node.id(), other.id(), link), 1.0);
                        blind.put(new NetworkFaultInjector.LinkPath(other.id(), node.id(), link), 1.0);
                    }
                }
            }
        }
        return blind;
    }

    /** Waits until each node reports exactly these links as connected to every other node. */
    public void awaitLinks(Duration limit, List<Integer> links) {
        for (ClusterNode node : nodes()) {
            for (ClusterNode peer : nodes()) {
                if (node != peer) {
                    Deadline.in(limit)
                            .await(
                                    node + " reports links " + links + " to " + peer,
                                    () -> node.connectedLinks(peer.id()).equals(links),
                                    () -> node.connectedLinks(peer.id()).toString());
                }
            }
        }
    }

    public boolean areOneRing(List<Integer> ids) {
        Optional<LoggedMembership> first = node(ids.getFirst()).log().lastMembership();
        return first.isPresent()
                && first.get().members().equals(ids)
                && ids.stream().allMatch(id -> {
                    Optional<LoggedMembership> own = node(id).log().lastMembership();
                    return node(id).isRunning() && own.isPresent() && own.get().isSameRing(first.get());
                });
    }

    /** Opens a client on each of these nodes, joins all of them to the group, and waits until each sees all members. */
    public List<CpgClient> joinGroup(String group, int... ids) {
        return joinGroup(group, ids, node -> node.openCpg(group));
    }

    /** Works like {@link #joinGroup}, but uses the same libcpg C program on every node. */
    public List<CpgClient> joinGroupByLibcpg(String group, int... ids) {
        return joinGroup(group, ids, node -> node.openLibcpg(group));
    }

    /**
     * Works like {@link #joinGroup}, with the clients that {@code opening} creates. They join in the order of
     * {@code ids}.
     */
    public List<CpgClient> joinGroup(String group, int[] ids, Function<ClusterNode, CpgClient> opening) {
        List<CpgClient> joined = new ArrayList<>();
        for (int id : ids) {
            CpgClient client = opening.apply(node(id));
            clients.add(client);
            joined.add(client);
        }
        joined.forEach(client -> client.join(group));
        Deadline.seconds(20)
                .await(
                        "all " + ids.length + " clients see each other in " + group,
                        () -> joined.stream()
                                .allMatch(client -> client.members().size() == ids.length),
                        () -> joined.stream()
                                .map(client -> client.node() + " sees " + client.members())
                                .collect(Collectors.joining("\n")));
        return joined;
    }

    /** Returns the memberships and the end of the log of each node, for the message of a failed test. */
    public String describe() {
        return nodes.values().stream()
                .map(node -> node + (node.isRunning() ? "" : " (not running)") + ": "
                        + node.log().memberships() + "\n" + node.log())
                .collect(Collectors.joining("\n\n"));
    }

    @Override
    public void close() {
        clients.forEach(CpgClient::close);
        devices.forEach(QdeviceTestProcess::kill);
        arbiters.forEach(QnetdTestProcess::end);
        nodes.values().forEach(ClusterNode::endBestEffort);
        network.close();
    }

    private static void deleteTree(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
