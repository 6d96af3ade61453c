package org.quorate.system.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioAction;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.TrafficProfile;
import org.quorate.system.differential.checker.ClientName;

/**
 * Runs scripts on simulated nodes in virtual time. The clients are service sessions, like those that the daemon keeps
 * for library clients.
 */
final class SimulatedEnvironment implements ScriptEnvironment {
    private static final long SLICE_MILLIS = 10;
    private static final long NANOS_PER_MS = 1_000_000;
    /** A clean shutdown takes a few rotations of the token. */
    private static final long STOP_MILLIS = 10_000;

    private static final long START_MILLIS = 30_000;

    private final ScenarioRun run;
    private final SimulatedCluster cluster;
    private final Map<ClientName, SimulatedObservingClient> open = new TreeMap<>();
    private int nextPid = 1000;

    SimulatedEnvironment(PhasedScenario phasedScenario) {
        // The simulation's own traffic is turned off, because its messages would differ from those of real clients.
        run = new ScenarioRun(
                new Scenario(phasedScenario.setup().withTraffic(TrafficProfile.NONE), List.of(), Long.MAX_VALUE));
        cluster = run.cluster();
    }

    @Override
    public String name() {
        return "simulation";
    }

    @Override
    public Set<Integer> corosyncNodes() {
        return Set.of();
    }

    @Override
    public void startAll() {
        cluster.startAll();
    }

    @Override
    public boolean isAwake(int node) {
        return isRunning(node) && !cluster.node(node).isPaused();
    }

    @Override
    public boolean isRunning(int node) {
        return cluster.node(node).isRunning();
    }

    @Override
    public void apply(ScenarioAction action) {
        action.apply(run);
        if (action instanceof ScenarioAction.NodeAction(ScenarioAction.NodeVerb verb, int id)
                && verb == ScenarioAction.NodeVerb.LEAVE
                && !await(STOP_MILLIS, () -> !isRunning(id))) {
            throw new AssertionError("simulation: node " + id + " did not stop within " + STOP_MILLIS + " ms");
        }
    }

    @Override
    public ObservingClient open(ClientName name) {
        SimulatedNode node = cluster.node(name.node());
        // A daemon accepts no clients until it has been in a ring, if only in a ring of one.
        if (!await(START_MILLIS, () -> !node.node().services().gate().isInSync())) {
            throw new AssertionError("simulation: " + node + " was in no ring within " + START_MILLIS + " ms");
        }
        SimulatedObservingClient client = new SimulatedObservingClient(name, cluster, node, nextPid++);
        open.put(name, client);
        return client;
    }

    @Override
    public long nowMillis() {
        return cluster.nowNanos() / NANOS_PER_MS;
    }

    @Override
    public boolean await(long limitMillis, BooleanSupplier condition) {
        long end = nowMillis() + limitMillis;
        while (!condition.getAsBoolean()) {
            if (nowMillis() > end) {
                return false;
            }
            cluster.runFor(SLICE_MILLIS);
            run.check();
        }
        return true;
    }

    @Override
    public String describe() {
        List<String> texts = new ArrayList<>();
        open.values().forEach(client -> texts.add(client.history().text()));
        return String.join("\n", texts);
    }

    @Override
    public void close() {
        // The simulation holds no resources.
    }
}
