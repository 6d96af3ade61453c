package org.quorate.simulation.device;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.base.VoteTenure;
import org.quorate.base.VotequorumFlag;
import org.quorate.base.WitnessRecord;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.QuorumConfigKeys;
import org.quorate.engine.CpgConfiguration;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.device.QdeviceSettings;
import org.quorate.qdevice.device.QdeviceStateMachine;
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.services.framework.ServiceId;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationObserver;

/**
 * The corosync-qdevice processes of a simulated cluster and their qnetd servers. A QDevice starts and stops with its
 * node, as it does under systemd.
 */
public final class QdeviceSimulation implements SimulationObserver {
    final SimulatedCluster cluster;
    final BiConsumer<Integer, String> notes;
    final ExclusiveDeviceVote exclusiveVote = new ExclusiveDeviceVote();

    private final List<SimulatedQnetd> servers;
    private final Map<Integer, SimulatedQdeviceProcess> processes = new HashMap<>();
    private final Map<Integer, HeuristicsResult> heuristics = new HashMap<>();
    private long lastClient;

    /**
     * Creates the devices.
     *
     * @param notes receives the log lines of each node's device
     * @throws IllegalArgumentException if a device would reject its configuration
     */
    public QdeviceSimulation(SimulatedCluster cluster, BiConsumer<Integer, String> notes) {
        this.cluster = cluster;
        this.notes = notes;
        servers = List.of(new SimulatedQnetd(cluster), new SimulatedQnetd(cluster));
        cluster.nodes().forEach(this::newProcess);
    }

    public static boolean areConfiguredIn(SimulatedCluster cluster) {
        return "net".equals(cluster.nodes().getFirst().cmap().getString("quorum.device.model"));
    }

    /** Returns whether this cpg client belongs to a QDevice. */
    public static boolean isClientOfDevice(long client) {
        return client < 0;
    }

    static Map<String, String> mapOf(SimulatedNode node) {
        Map<String, String> map =
                new TreeMap<>(Map.of("runtime.votequorum.this_node_id", Integer.toUnsignedString(node.nodeId())));
        QdeviceSettings.PREFIXES.forEach(
                prefix -> node.cmap().withPrefix(prefix).forEach((key, value) -> map.put(key, value.text())));
        return map;
    }

    static QdeviceSettings settings(Map<String, String> map) throws InvalidSettingException {
        QdeviceAdvancedSettings advanced = QdeviceAdvancedSettings.ofDevice();
        advanced.set("net_test_algorithm_enabled=on", _ -> {});
        return new QdeviceSettings(map, advanced);
    }

    private SimulatedQdeviceProcess newProcess(SimulatedNode node) {
        try {
            return new SimulatedQdeviceProcess(this, node, --lastClient);
        } catch (InvalidSettingException e) {
            throw new IllegalArgumentException("corosync-qdevice would not start: " + e.getMessage(), e);
        }
    }

    private void start(SimulatedNode node) {
        if (!node.isStopping() && node.cmap().getString("quorum.device.model") != null) {
            SimulatedQdeviceProcess process = newProcess(node);
            SimulatedQdeviceProcess former = processes.put(node.nodeId(), process);
            if (former != null) {
                // A node that was paused has not noticed that the previous process exited.
                process.simulatedEventLoop.post(former::disconnect);
            }
            process.simulatedEventLoop.post(process::register);
        }
    }

    /**
     * Checks that no two partitions have held the vote at the same time so far.
     *
     * @throws org.quorate.simulation.InvariantViolation if they have
     */
    public void check() {
        exclusiveVote.check();
    }

    // ---- faults

    /**
     * Returns a qnetd server.
     *
     * @param number 1 or 2
     */
    public SimulatedQnetd server(int number) {
        return servers.get(number - 1);
    }

    public void apply(int nodeId, ProcessLifecycleAction fate) {
        SimulatedQdeviceProcess process = processes.get(nodeId);
        if (process != null) {
            fate.applyTo(process.simulatedEventLoop, () -> start(cluster.node(nodeId)));
            if (!process.simulatedEventLoop.isAlive()) {
                process.disconnect();
            }
        }
    }

    /** Stops a node's QDevice cleanly, because corosync.conf no longer has one. */
    public void remove(int nodeId) {
        SimulatedQdeviceProcess process = processes.remove(nodeId);
        if (process != null) {
            process.simulatedEventLoop.end(true);
            process.unregister();
        }
    }

    /** Sets the result of a node's heuristics from now on. No command is run. */
    public void setHeuristics(int nodeId, boolean pass) {
        heuristics.put(nodeId, pass ? HeuristicsResult.PASS : HeuristicsResult.FAIL);
    }

    HeuristicsResult heuristicsOf(int nodeId) {
        return heuristics.getOrDefault(nodeId, HeuristicsResult.PASS);
    }

    public void repair() {
        servers.forEach(SimulatedQnetd::repair);
        heuristics.clear();
        for (SimulatedNode node : cluster.nodes()) {
            apply(node.nodeId(), ProcessLifecycleAction.STARTED);
            apply(node.nodeId(), ProcessLifecycleAction.RESUMED);
        }
    }

    /** Returns the nodes whose device is running but casts no vote. */
    public List<Integer> withoutVote() {
        return cluster.nodes().stream()
                .map(SimulatedNode::nodeId)
                .filter(id -> processes.containsKey(id)
                        && processes.get(id).simulatedEventLoop.isAlive())
                .filter(id -> !Objects.requireNonNull(
                                cluster.node(id).node().services().votequorum().getInfo(0))
                        .has(VotequorumFlag.QDEVICE_CAST_VOTE))
                .toList();
    }

    /**
     * Returns the time within which every node of a complete ring must have the vote, in ms. Old connections have to
     * time out first.
     */
    public long recoveryMillis() {
        return 30_000
                + 5 * ConfigKeyValues.of(cluster.nodes().getFirst().cmap()).number(QuorumConfigKeys.DEVICE_TIMEOUT_MS);
    }

    // ---- what the nodes do

    @Override
    public void onReady(SimulatedNode node) {
        if (!processes.containsKey(node.nodeId()) && node.isRunning()) {
            start(node);
        }
    }

    @Override
    public void onServiceUnloading(SimulatedNode node, ServiceId service) {
        end(node, true);
    }

    @Override
    public void onExit(SimulatedNode node, int status, String where) {
        end(node, true);
    }

    @Override
    public void onGone(SimulatedNode node) {
        end(node, false);
    }

    private void end(SimulatedNode node, boolean isNoticed) {
        Optional.ofNullable(processes.remove(node.nodeId()))
                .ifPresent(process -> process.simulatedEventLoop.end(isNoticed));
    }

    @Override
    public void onMessage(
            SimulatedNode node, long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        byte[] message = Arrays.copyOfRange(buffer, offset, offset + length);
        dispatch(node, client, machine -> machine.onGroupMessage(senderNodeId, message));
    }

    @Override
    public void onConfiguration(SimulatedNode node, long client, CpgConfiguration change) {
        dispatch(
                node,
                client,
                machine -> machine.onGroup(
                        change.members().stream().map(member -> member.nodeId()).collect(Collectors.toSet())));
    }

    private void dispatch(SimulatedNode node, long client, Consumer<QdeviceStateMachine> news) {
        SimulatedQdeviceProcess process = processes.get(node.nodeId());
        if (process != null && process.client == client) {
            process.simulatedEventLoop.post(() -> news.accept(process.qdeviceStateMachine));
        }
    }

    /** Passes a request of pmxcfs to the node's QDevice. The answer is empty if that does not run, or ends first. */
    public void askWitness(int nodeId, WitnessRecord.Request request, Consumer<Optional<WitnessRecord>> caller) {
        SimulatedQdeviceProcess process = processes.get(nodeId);
        if (process == null || !process.simulatedEventLoop.isAlive()) {
            caller.accept(Optional.empty());
            return;
        }
        SimulatedEventLoop loop = process.simulatedEventLoop;
        Runnable hangUp = () -> caller.accept(Optional.empty());
        loop.onEnd.add(hangUp);
        loop.post(() -> process.qdeviceStateMachine.askWitness(request, answer -> {
            if (loop.onEnd.remove(hangUp)) {
                caller.accept(answer);
            }
        }));
    }

    /** Returns whether the QDevice of each running node works, and so does each qnetd. */
    public boolean areWitnessesSound() {
        return servers.stream().allMatch(SimulatedQnetd::isSound)
                && processes.values().stream()
                        .allMatch(process ->
                                process.simulatedEventLoop.isAlive() && !process.simulatedEventLoop.isPaused);
    }

    /** Returns when a qnetd was last started, in nanoseconds of virtual time. */
    public long lastServerStartNanos() {
        return servers.stream().mapToLong(server -> server.startedNanos).max().orElse(0);
    }

    /** Returns how often the disk of a qnetd has failed, hung or been replaced. */
    public int diskFaults() {
        return servers.stream().mapToInt(server -> server.diskFaults).sum();
    }

    /** Returns how often a qnetd has ended with a record that its disk had failed to store. */
    public int forgottenWrites() {
        return servers.stream().mapToInt(server -> server.forgottenWrites).sum();
    }

    /** Returns what the node's QDevice reports. systemd removes that file when the process ends. */
    public VoteTenure tenureOf(int nodeId) {
        SimulatedQdeviceProcess process = processes.get(nodeId);
        return process == null ? VoteTenure.NONE : process.tenure;
    }
}
