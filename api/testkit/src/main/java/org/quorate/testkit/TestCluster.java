package org.quorate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.quorate.base.RandomSource;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.service.ConnectedCluster;
import org.quorate.services.framework.ServiceId;
import org.quorate.simulation.ConfFileClusterBuilder;
import org.quorate.simulation.InvalidSimulationConfigException;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedClusterBuilder;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationObserver;

/**
 * A cluster that runs in this process, in virtual time. The nodes run the real protocol code, the machines and the
 * network are simulated, and applications use the same API as in production. Time advances only while a thread waits in
 * a call of the API or of this class. The same seed produces the same run.
 *
 * <pre>{@code
 * try (TestCluster nodes = TestCluster.ofNodes(3, 42)) {
 *     nodes.awaitRing();
 *     Cluster cluster = nodes.connect(1);
 *     nodes.partition(List.of(1), List.of(2, 3));
 *     nodes.await("node 1 loses quorum", () -> !cluster.quorum().quorate(), Duration.ofSeconds(10));
 * }
 * }</pre>
 *
 * <p>The cluster may be used by the thread that created it, and by threads started with {@link #start} or an
 * {@link #executor}. These threads run one at a time; a call from any other thread throws an
 * {@link IllegalStateException}. Listeners are called on the threads of their sessions, as in production.
 *
 * <p>Do not wait by other means, such as {@link Thread#sleep}: virtual time stops in the meantime, and after 30 s the
 * test fails and reports the location. Do not hold one of your own locks during a call that waits if a listener also
 * takes that lock: the listener would become the running thread and block forever.
 */
public final class TestCluster implements AutoCloseable {
    private static final Duration RING_PATIENCE = Duration.ofMinutes(2);
    private static final int FIRST_PID = 1000;
    private static final Duration LOOK = Duration.ofMillis(10);

    private final SimulatedCluster cluster;
    private final DeterministicThreadScheduler threads;
    private final Map<Integer, SimulatedNodeEndpoint> clients = new LinkedHashMap<>();
    private final Map<String, DeterministicThreadScheduler.SimulatedTask> applications = new LinkedHashMap<>();
    private final Set<Integer> stopWhenResumed = new HashSet<>();
    private int pids = FIRST_PID;

    private TestCluster(ConfFileClusterBuilder plan, long seed) {
        cluster = plan.build(seed, new NodeLifecycleObserver());
        threads = new DeterministicThreadScheduler(cluster, RandomSource.seeded(seed + 1));
        RandomSource delays = RandomSource.seeded(seed + 2);
        for (SimulatedNode node : cluster.nodes()) {
            clients.put(
                    node.nodeId(),
                    new SimulatedNodeEndpoint(
                            cluster,
                            node,
                            threads,
                            delays,
                            ConnectOptions.DEFAULT.connectTimeout().toNanos()));
        }
        cluster.startAll();
    }

    /**
     * Creates and starts a cluster with the nodes 1 to {@code nodes}, one link and the default configuration.
     *
     * @param nodes the number of nodes, 1 to 250
     */
    public static TestCluster ofNodes(int nodes, long seed) {
        return ofConfiguration(SimulatedClusterBuilder.ofNodes(nodes).corosyncConf(), seed);
    }

    /**
     * Creates and starts the nodes of a corosync.conf. Every option in it takes effect.
     *
     * @param corosyncConf the content of the file
     * @throws IllegalArgumentException if the configuration is rejected; the message gives the reason
     */
    public static TestCluster ofConfiguration(String corosyncConf, long seed) {
        try {
            return new TestCluster(ConfFileClusterBuilder.read("corosync.conf", corosyncConf.getBytes(UTF_8)), seed);
        } catch (InvalidSimulationConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Forwards each node's lifecycle events to its clients. */
    private final class NodeLifecycleObserver implements SimulationObserver {
        @Override
        public void onStart(SimulatedNode node) {
            of(node.nodeId()).onGone(); // The previous process may have exited at this same instant.
        }

        @Override
        public void onReady(SimulatedNode node) {
            of(node.nodeId()).onReady();
        }

        @Override
        public void onServiceUnloading(SimulatedNode node, ServiceId service) {
            of(node.nodeId()).onServiceUnloading(service);
        }

        @Override
        public void onGone(SimulatedNode node) {
            of(node.nodeId()).onGone();
        }
    }

    private SimulatedNodeEndpoint of(int nodeId) {
        SimulatedNodeEndpoint found = clients.get(nodeId);
        if (found == null) {
            throw new IllegalArgumentException(
                    "this cluster has nodes " + nodeIds() + " and no node " + Integer.toUnsignedString(nodeId));
        }
        return found;
    }

    private SimulatedNode machine(int nodeId) {
        threads.requireTurn();
        of(nodeId);
        return cluster.node(nodeId);
    }

    /** Returns the seed of this run. */
    public long seed() {
        return cluster.seed();
    }

    /** Returns the IDs of all nodes, in configuration order. */
    public List<Integer> nodeIds() {
        return List.copyOf(clients.keySet());
    }

    // ---- Applications

    /**
     * Connects to a node like an application that runs on it. Each connection has its own process ID.
     *
     * @throws org.quorate.client.ClusterUnavailableException if the node is not running
     * @throws IllegalArgumentException if the cluster has no such node
     */
    public Cluster connect(int nodeId) {
        return connect(nodeId, ConnectOptions.DEFAULT);
    }

    /**
     * Connects like {@link #connect(int)}, with options. The connect timeout is always that of
     * {@link ConnectOptions#DEFAULT}. All timeouts are in virtual time.
     */
    public Cluster connect(int nodeId, ConnectOptions options) {
        // The real process ID would differ from run to run.
        ConnectOptions same = options.pid() == ConnectOptions.DEFAULT.pid() ? options.withPid(++pids) : options;
        return new ConnectedCluster(of(nodeId), same);
    }

    /**
     * Starts an application thread. If it throws, the test fails, at the latest in {@link #close}.
     *
     * @throws IllegalArgumentException if a thread with this name has already been started
     */
    public void start(String name, Runnable work) {
        if (applications.containsKey(name)) {
            throw new IllegalArgumentException("a thread named '" + name + "' already exists");
        }
        DeterministicThreadScheduler.SimulatedTask task = threads.newTask(name, work);
        applications.put(name, task);
        task.start();
    }

    /**
     * Waits until an application thread has finished.
     *
     * @param patience the maximum virtual time to wait
     * @throws ClusterTimeoutException if the thread does not finish in time
     * @throws IllegalArgumentException if there is no thread with this name
     * @throws AssertionError if the thread threw an exception
     */
    public void awaitEnd(String name, Duration patience) {
        DeterministicThreadScheduler.SimulatedTask task = applications.get(name);
        if (task == null) {
            throw new IllegalArgumentException("there is no thread '" + name + "'");
        }
        await("the end of thread '" + name + "'", task::isOver, patience);
        Throwable failure = task.failure();
        if (failure != null) {
            throw new AssertionError("thread '" + name + "' failed: " + failure, failure);
        }
    }

    /**
     * Returns an executor for applications that need one. Each task runs on its own thread and may use the cluster, and
     * the futures wait in virtual time. An exception from a submitted task is reported by its future. An exception from
     * a task passed to {@code execute} fails the test in {@link #close}.
     */
    public ExecutorService executor(String name) {
        return new SimulatedExecutor(threads, name);
    }

    // ---- Time

    /** Returns the virtual time since the cluster was created. */
    public Duration now() {
        return Duration.ofNanos(cluster.nowNanos());
    }

    /** Lets the given amount of virtual time pass. */
    public void run(Duration time) {
        boolean _ = threads.waitFor(() -> false, time.toNanos());
    }

    /**
     * Lets virtual time pass until the condition holds. The condition is checked every 10 ms and may query the cluster.
     *
     * @param what a description of the condition, for the exception's message
     * @param patience the maximum virtual time to wait
     * @throws ClusterTimeoutException if the condition does not hold in time
     */
    public void await(String what, BooleanSupplier condition, Duration patience) {
        Duration end = now().plus(patience);
        while (!condition.getAsBoolean()) {
            if (now().compareTo(end) >= 0) {
                throw new ClusterTimeoutException(what + ": timed out after " + patience + " of virtual time, at "
                        + now() + " with seed " + seed());
            }
            run(LOOK);
        }
    }

    /**
     * Waits until all running nodes are in one quorate ring.
     *
     * @throws ClusterTimeoutException if that does not happen within two minutes of virtual time
     */
    public void awaitRing() {
        List<SimulatedNode> running =
                cluster.nodes().stream().filter(SimulatedNode::isRunning).toList();
        await(
                "one quorate ring of " + running,
                () -> running.stream().allMatch(node -> isRingOf(node, running)),
                RING_PATIENCE);
    }

    private boolean isRingOf(SimulatedNode node, List<SimulatedNode> all) {
        if (!node.isRunning() || node.isPaused() || !of(node.nodeId()).isReady()) {
            return false;
        }
        var status = node.node().quorumStatus();
        return status.quorate()
                && status.members().stream()
                        .map(voter -> voter.nodeId())
                        .collect(Collectors.toSet())
                        .equals(all.stream().map(SimulatedNode::nodeId).collect(Collectors.toSet()));
    }

    // ---- Faults

    /**
     * Partitions the network so that only nodes in the same group can reach each other. A node that is in no group is
     * isolated.
     */
    @SafeVarargs
    public final void partition(List<Integer>... groups) {
        threads.requireTurn();
        List<List<Integer>> all = new ArrayList<>();
        for (List<Integer> group : groups) {
            group.forEach(this::of);
            all.add(group);
        }
        cluster.partition(all);
    }

    /** Removes the partitions, so that all nodes can reach each other again. */
    public void heal() {
        threads.requireTurn();
        cluster.heal();
    }

    /**
     * Sets the network faults that apply to every datagram from now on.
     *
     * @param loss the probability that a datagram is lost, 0 to 1
     * @param delay the delay of each datagram
     * @param jitter the maximum random addition to the delay
     */
    public void network(double loss, Duration delay, Duration jitter) {
        threads.requireTurn();
        cluster.setFaults(
                SimulatedCluster.PathSelection.ALL,
                faults -> faults.withLoss(loss).withDelay(delay.toNanos(), jitter.toNanos()));
    }

    /** Crashes the node's machine immediately. The connections to the node are lost. */
    public void crash(int nodeId) {
        stopWhenResumed.remove(nodeId);
        machine(nodeId).crash();
    }

    /** Makes the node leave the ring cleanly and exit. A paused node does so when it is resumed. */
    public void stop(int nodeId) {
        SimulatedNode machine = machine(nodeId);
        if (machine.isPaused()) {
            stopWhenResumed.add(nodeId);
        } else {
            machine.shutDown();
        }
    }

    /**
     * Starts a node that is not running.
     *
     * @throws IllegalStateException if the node is running
     */
    public void restart(int nodeId) {
        machine(nodeId).start();
    }

    /**
     * Pauses the node, as SIGSTOP or the migration of a virtual machine would. Calls to the node block, and connecting
     * to it blocks for up to 10 s.
     */
    public void pause(int nodeId) {
        machine(nodeId).pause();
    }

    /** Resumes a paused node. */
    public void resume(int nodeId) {
        machine(nodeId).resume();
        if (stopWhenResumed.remove(nodeId)) {
            stop(nodeId);
        }
    }

    /** Returns whether the node's process exists. */
    public boolean isRunning(int nodeId) {
        return machine(nodeId).isRunning();
    }

    /** Returns a hash of everything that the nodes have done so far. It is equal for runs with the same seed. */
    public long fingerprint() {
        return cluster.fingerprint();
    }

    /**
     * Ends all threads of the sessions and of the application.
     *
     * @throws AssertionError if one of them failed
     */
    @Override
    public void close() {
        List<Throwable> failures = threads.close();
        if (!failures.isEmpty()) {
            AssertionError error = new AssertionError(
                    "a thread of the test failed: " + failures.getFirst() + " (seed " + seed() + ")",
                    failures.getFirst());
            failures.stream().skip(1).forEach(error::addSuppressed);
            throw error;
        }
    }
}
