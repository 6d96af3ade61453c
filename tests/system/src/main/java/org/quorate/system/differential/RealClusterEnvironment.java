package org.quorate.system.differential;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.quorate.simulation.PathFaults;
import org.quorate.simulation.scenario.ScenarioAction;
import org.quorate.simulation.scenario.ScenarioSetup;
import org.quorate.system.Cluster;
import org.quorate.system.ClusterNode;
import org.quorate.system.NetworkFaultInjector;
import org.quorate.system.NodeImplementation;
import org.quorate.system.RingSettings;
import org.quorate.system.differential.checker.ClientName;

/** Runs scripts on daemons in network namespaces. The clients are processes that use corosync's client libraries. */
final class RealClusterEnvironment implements ScriptEnvironment {
    private static final long POLL_MILLIS = 20;

    private final String name;
    private final Cluster cluster;
    private final Map<NetworkFaultInjector.LinkPath, PathFaults> paths = new HashMap<>();
    private final Set<Integer> paused = new TreeSet<>();
    private final Map<ClientName, ProcessObservingClient> open = new TreeMap<>();
    private final long startNanos = System.nanoTime();

    /** Creates the namespaces and files. Nothing is started yet. */
    RealClusterEnvironment(PhasedScenario phasedScenario, NodeImplementation implementation) {
        name = implementation == NodeImplementation.REAL ? "corosync" : "quorate";
        NodeImplementation[] kinds =
                new NodeImplementation[phasedScenario.setup().nodes()];
        Arrays.fill(kinds, implementation);
        cluster = Cluster.of(
                "differential-" + phasedScenario.name() + "-" + name, settings(phasedScenario.setup()), kinds);
    }

    private static RingSettings settings(ScenarioSetup setup) {
        RingSettings settings = RingSettings.defaults().withLinks(setup.links()).withVotes(setup.votes());
        String[] crypto = setup.crypto().split(" ");
        if (!crypto[0].equals("none")) {
            settings = settings.withCrypto("nss", crypto[0], crypto[1]);
        }
        for (String line : setup.totem()) {
            settings = settings.with(PhasedScenario.key(line), PhasedScenario.value(line));
        }
        for (String line : setup.quorum()) {
            settings = settings.withQuorum(PhasedScenario.key(line), PhasedScenario.value(line));
        }
        return settings;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Set<Integer> corosyncNodes() {
        return cluster.realNodes().map(ClusterNode::id).collect(Collectors.toSet());
    }

    @Override
    public void startAll() {
        cluster.startAll();
    }

    @Override
    public boolean isAwake(int node) {
        return isRunning(node) && !paused.contains(node);
    }

    @Override
    public boolean isRunning(int node) {
        return cluster.node(node).isRunning();
    }

    @Override
    public void apply(ScenarioAction action) {
        switch (action) {
            case ScenarioAction.Partition(List<List<Integer>> groups) -> {
                planPaths((from, to, link) -> true, faults -> faults.withCut(true));
                for (List<Integer> group : groups) {
                    planPaths(
                            (from, to, link) -> group.contains(from) && group.contains(to),
                            faults -> faults.withCut(false));
                }
                // All changes are applied at once, so that paths within a group are never cut.
                applyPaths();
            }
            case ScenarioAction.Heal heal -> setPaths((from, to, link) -> true, faults -> faults.withCut(false));
            case ScenarioAction.PathAction change -> setPaths(change.paths().selection()::includes, change::change);
            case ScenarioAction.Mtu(int bytes, int link) -> cluster.faults().setMtu(link, bytes);
            case ScenarioAction.NodeAction(ScenarioAction.NodeVerb verb, int id) -> apply(verb, id);
            case ScenarioAction.DiskChange(int id, ScenarioAction.DiskVerb verb) -> {
                if (verb != ScenarioAction.DiskVerb.LOST) {
                    throw refused(action);
                }
                cluster.node(id).loseState();
            }
            case ScenarioAction.ExpectedVotes(int votes, int id) ->
                cluster.node(id).setExpectedVotes(votes);
            case ScenarioAction.Reject ignored -> throw refused(action);
            case ScenarioAction.SlowCpu ignored -> throw refused(action);
            case ScenarioAction.ClockDrift ignored -> throw refused(action);
            case ScenarioAction.DiskFault ignored -> throw refused(action);
            case ScenarioAction.FileSystemAction ignored -> throw refused(action);
            case ScenarioAction.QdeviceAction ignored -> throw refused(action);
            case ScenarioAction.HaAction ignored -> throw refused(action);
            case ScenarioAction.Repair ignored -> throw refused(action);
            case ScenarioAction.Capture ignored -> throw refused(action);
            case ScenarioAction.Replay ignored -> throw refused(action);
            case ScenarioAction.Rekey ignored -> throw refused(action);
            case ScenarioAction.Impersonate ignored -> throw refused(action);
            case ScenarioAction.ChangeTraffic ignored -> throw refused(action);
            case ScenarioAction.Check ignored -> throw refused(action);
            case ScenarioAction.ClientAction ignored ->
                throw new IllegalArgumentException("client actions are handled by the script runner");
        }
    }

    private static IllegalArgumentException refused(ScenarioAction action) {
        return new IllegalArgumentException("'" + action.text() + "' is not supported on real nodes");
    }

    private void apply(ScenarioAction.NodeVerb verb, int id) {
        ClusterNode node = cluster.node(id);
        switch (verb) {
            case CRASH -> {
                paused.remove(id);
                node.kill();
            }
            case KILL, KILLALL -> {
                paused.remove(id);
                node.killWatcher();
                node.kill();
            }
            case START -> node.start();
            case LEAVE -> node.shutDown();
            case PAUSE -> {
                paused.add(id);
                node.pause();
            }
            case RESUME -> {
                node.resume();
                paused.remove(id);
            }
            case IFDOWN, IFUP, ANNOUNCE -> throw refused(new ScenarioAction.NodeAction(verb, id));
        }
    }

    private interface PathSelection {
        boolean includes(int from, int to, int link);
    }

    private interface PathChange {
        PathFaults apply(PathFaults faults);
    }

    private void setPaths(PathSelection selection, PathChange change) {
        planPaths(selection, change);
        applyPaths();
    }

    private void planPaths(PathSelection selection, PathChange change) {
        int links = cluster.settings().links();
        for (ClusterNode from : cluster.nodes()) {
            for (ClusterNode to : cluster.nodes()) {
                for (int link = 0; from != to && link < links; link++) {
                    if (selection.includes(from.id(), to.id(), link)) {
                        NetworkFaultInjector.LinkPath path =
                                new NetworkFaultInjector.LinkPath(from.id(), to.id(), link);
                        paths.put(path, change.apply(paths.getOrDefault(path, PathFaults.NONE)));
                    }
                }
            }
        }
    }

    private void applyPaths() {
        Map<NetworkFaultInjector.LinkPath, Double> losses = new HashMap<>();
        paths.forEach((path, faults) -> losses.put(path, loss(faults)));
        cluster.faults().lose(losses);
    }

    /** Returns the fraction of datagrams that a path loses. Other path faults are not supported on real networks. */
    private static double loss(PathFaults faults) {
        if (!faults.withCut(false).withLoss(0).equals(PathFaults.NONE)) {
            throw new IllegalArgumentException("real paths support only cuts and independent datagram loss: " + faults);
        }
        return faults.cut() ? 1 : faults.loss();
    }

    @Override
    public ObservingClient open(ClientName clientName) {
        ProcessObservingClient client =
                new ProcessObservingClient(clientName, cluster.node(clientName.node()), this::nowMillis);
        open.put(clientName, client);
        return client;
    }

    @Override
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    @Override
    public boolean await(long limitMillis, BooleanSupplier condition) {
        long end = nowMillis() + limitMillis;
        while (!condition.getAsBoolean()) {
            if (nowMillis() > end) {
                return false;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while running the script", e);
            }
        }
        return true;
    }

    @Override
    public String describe() {
        StringBuilder text = new StringBuilder();
        open.values().forEach(client -> text.append(client.history().text()).append('\n'));
        return text.append(cluster.describe()).toString();
    }

    @Override
    public void close() {
        open.values().forEach(ProcessObservingClient::close);
        cluster.close();
    }
}
