package org.quorate.simulation.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.engine.NodeEvent;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.files.SimulatedPmxcfsProcess;
import org.quorate.simulation.scenario.ScenarioAction;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioStep;
import org.quorate.totem.ConfigurationChange;

/** Records the events of a run that matter to an operator: actions, membership changes and quorum changes. */
public final class SimulationTimeline implements ScenarioRun.StepListener {
    /** The resolution of the outages. */
    private static final long SAMPLE_NANOS = 10_000_000;

    private final Map<Integer, String> names;
    private final RingProgress rings = new RingProgress();
    private final List<Outage> outages = new ArrayList<>();
    private final SortedMap<Integer, List<NodeTimelineState>> states = new TreeMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final SortedMap<Long, Integer> deliveriesPerSecond = new TreeMap<>();
    private @Nullable SimulatedCluster cluster;
    private @Nullable FileSystemSimulation files;
    private long endNanos;

    /** When the current outage began, or -1 if there is none. */
    private long outageFromNanos;

    /**
     * One line of the timeline.
     *
     * @param nodeId the node, or 0 if the entry concerns no single node
     * @param isAction whether the scenario caused it, as opposed to the cluster
     * @param pluralText the text for a line that several nodes share
     */
    public record Entry(long nanos, int nodeId, boolean isAction, String text, String pluralText) {
        Entry(long nanos, int nodeId, boolean isAction, String text) {
            this(nanos, nodeId, isAction, text, text);
        }
    }

    /**
     * Creates an empty timeline.
     *
     * @param names the names of the nodes that have one, by node id
     */
    public SimulationTimeline(Map<Integer, String> names) {
        this.names = Map.copyOf(names);
    }

    // ---- recording

    @Override
    public void onCluster(SimulatedCluster started) {
        cluster = started;
        for (SimulatedNode node : started.nodes()) {
            states.put(
                    node.nodeId(),
                    new ArrayList<>(List.of(new NodeTimelineState(0, NodeTimelineState.Kind.DOWN, List.of()))));
        }
        sampleOutage(started);
    }

    @Override
    public void onFileSystems(FileSystemSimulation started) {
        files = started;
    }

    private boolean takesWrites(SimulatedNode node) {
        if (files == null) {
            return true;
        }
        SimulatedPmxcfsProcess process = files.machine(node.nodeId()).process();
        return process != null && process.takesWrites();
    }

    private void sampleOutage(SimulatedCluster running) {
        if (rings.writers().anyMatch(this::takesWrites)) {
            endOutage();
        } else if (outageFromNanos < 0) {
            outageFromNanos = now();
        }
        running.schedule(now() + SAMPLE_NANOS, () -> sampleOutage(running));
    }

    private void endOutage() {
        if (outageFromNanos >= 0) {
            outages.add(new Outage(outageFromNanos, now()));
            outageFromNanos = -1;
        }
    }

    @Override
    public void onRingConfiguration(SimulatedNode node, ConfigurationChange change) {
        if (change.kind() == ConfigurationChange.Kind.REGULAR) {
            rings.onInstalled(node, change);
        }
    }

    @Override
    public void onRingPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {
        rings.onPacketSent(node, packet, offset, length);
    }

    private long now() {
        return cluster == null ? 0 : cluster.nowNanos();
    }

    @Override
    public void onStep(ScenarioStep step) {
        entries.add(new Entry(step.atNanos(), 0, true, step.action().text()));
        if (step.action() instanceof ScenarioAction.NodeAction action && cluster != null) {
            boolean isRunning = cluster.node(action.nodeId()).isRunning();
            NodeTimelineState last = last(action.nodeId());
            if (action.verb() == ScenarioAction.NodeVerb.PAUSE && isRunning) {
                enter(action.nodeId(), NodeTimelineState.Kind.PAUSED, last.members());
            } else if (action.verb() == ScenarioAction.NodeVerb.RESUME
                    && last.kind() == NodeTimelineState.Kind.PAUSED) {
                enter(action.nodeId(), beforePause(action.nodeId()), last.members());
            }
        }
    }

    private NodeTimelineState.Kind beforePause(int nodeId) {
        List<NodeTimelineState> all = states.getOrDefault(nodeId, List.of());
        return all.size() < 2
                ? NodeTimelineState.Kind.NO_QUORUM
                : all.get(all.size() - 2).kind();
    }

    @Override
    public void onNote(int nodeId, String text) {
        entries.add(new Entry(now(), nodeId, false, text));
    }

    @Override
    public void onStart(SimulatedNode node) {
        enter(node.nodeId(), NodeTimelineState.Kind.NO_QUORUM, List.of());
        if (node.incarnation() > 1) {
            entries.add(new Entry(now(), node.nodeId(), false, "starts"));
        }
    }

    @Override
    public void onExit(SimulatedNode node, int status, String where) {
        entries.add(new Entry(now(), node.nodeId(), false, "exits with status " + status));
    }

    @Override
    public void onGone(SimulatedNode node) {
        rings.onGone(node);
        enter(node.nodeId(), NodeTimelineState.Kind.DOWN, List.of());
    }

    @Override
    public void onEvent(SimulatedNode node, NodeEvent event) {
        if (event instanceof NodeEvent.QuorumChanged changed) {
            NodeTimelineState before = last(node.nodeId());
            NodeTimelineState.Kind kind =
                    changed.quorate() ? NodeTimelineState.Kind.QUORATE : NodeTimelineState.Kind.NO_QUORUM;
            if (before.kind() == kind && before.members().equals(changed.members())) {
                return;
            }
            enter(node.nodeId(), kind, changed.members());
            String state = describe(before, kind, changed.members());
            entries.add(new Entry(now(), node.nodeId(), false, "is " + state, "are " + state));
        }
    }

    private static String describe(NodeTimelineState before, NodeTimelineState.Kind kind, List<Integer> members) {
        String with = "with " + numbers(members);
        if (before.kind() == kind) {
            return with + (kind == NodeTimelineState.Kind.QUORATE ? ", still quorate" : ", still without quorum");
        }
        if (kind == NodeTimelineState.Kind.QUORATE) {
            return with + ", QUORATE";
        }
        return with + (before.kind() == NodeTimelineState.Kind.QUORATE ? ", QUORUM LOST" : ", no quorum");
    }

    @Override
    public void onMessage(
            SimulatedNode node, long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        deliveriesPerSecond.merge(now() / 1_000_000_000L, 1, Integer::sum);
    }

    private NodeTimelineState last(int nodeId) {
        return states.getOrDefault(nodeId, List.of(new NodeTimelineState(0, NodeTimelineState.Kind.DOWN, List.of())))
                .getLast();
    }

    private void enter(int nodeId, NodeTimelineState.Kind kind, List<Integer> members) {
        List<NodeTimelineState> all = states.computeIfAbsent(nodeId, key -> new ArrayList<>());
        if (!all.isEmpty() && all.getLast().fromNanos() == now()) {
            all.removeLast();
        }
        all.add(new NodeTimelineState(now(), kind, members));
    }

    /** Marks the end of the run. */
    public void end() {
        endNanos = now();
        endOutage();
    }

    // ---- results

    public long endNanos() {
        return endNanos;
    }

    public List<Integer> nodeIds() {
        return List.copyOf(states.keySet());
    }

    /** Returns a node's name and id, or only its id if it has no name. */
    public String title(int nodeId) {
        String name = names.get(nodeId);
        return name == null ? "node " + nodeId : name + " (node " + nodeId + ")";
    }

    public List<NodeTimelineState> states(int nodeId) {
        return Collections.unmodifiableList(states.getOrDefault(nodeId, List.of()));
    }

    public NodeTimelineState stateAt(int nodeId, long nanos) {
        NodeTimelineState found = states(nodeId).getFirst();
        for (NodeTimelineState state : states(nodeId)) {
            if (state.fromNanos() <= nanos) {
                found = state;
            }
        }
        return found;
    }

    /**
     * Returns the entries in order of time. If several nodes report the same at one instant, each has its own entry.
     */
    public List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    public SortedMap<Long, Integer> deliveriesPerSecond() {
        return Collections.unmodifiableSortedMap(deliveriesPerSecond);
    }

    /** Returns how long a node was in a state, in ns. */
    public long total(int nodeId, NodeTimelineState.Kind kind) {
        long total = 0;
        List<NodeTimelineState> all = states(nodeId);
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).kind() == kind) {
                total += (i + 1 < all.size() ? all.get(i + 1).fromNanos() : endNanos)
                        - all.get(i).fromNanos();
            }
        }
        return total;
    }

    /** A period in which no node could write, because its ring lacked quorum or was stalled, or its file system took no writes. */
    public record Outage(long fromNanos, long toNanos) {
        public long nanos() {
            return toNanos - fromNanos;
        }
    }

    public List<Outage> outages() {
        return Collections.unmodifiableList(outages);
    }

    /** Returns the periods in which no node was quorate. */
    public List<Outage> quorumOutages() {
        TreeSet<Long> changes = new TreeSet<>();
        states.values().forEach(all -> all.forEach(state -> changes.add(state.fromNanos())));
        List<Outage> periods = new ArrayList<>();
        long from = -1;
        for (long at : changes) {
            boolean isQuorate =
                    nodeIds().stream().anyMatch(id -> stateAt(id, at).kind() == NodeTimelineState.Kind.QUORATE);
            if (!isQuorate && from < 0) {
                from = at;
            } else if (isQuorate && from >= 0) {
                periods.add(new Outage(from, at));
                from = -1;
            }
        }
        if (from >= 0) {
            periods.add(new Outage(from, endNanos));
        }
        return periods;
    }

    public static String numbers(List<Integer> ids) {
        return ids.toString().replaceAll("[\\[\\] ]", "");
    }
}
