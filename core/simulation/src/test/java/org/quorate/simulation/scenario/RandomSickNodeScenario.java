package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.base.RandomSource;
import org.quorate.simulation.scenario.ScenarioAction.FilesVerb;
import org.quorate.simulation.scenario.ScenarioAction.NodeVerb;

/**
 * Generates a cluster with file systems whose disks hang, whose processes restart, and whose machines lose power. The
 * network is mostly sound and the faults last for seconds, because only then must the healthy nodes make progress.
 */
public final class RandomSickNodeScenario {
    private static final long MS = 1_000_000;
    private static final int FAULTS = 8;

    private final RandomSource random;
    private final int nodes;
    private final List<ScenarioStep> steps = new ArrayList<>();
    private long atMillis = 10_000;

    private RandomSickNodeScenario(long seed) {
        random = RandomSource.seeded(seed);
        nodes = oneOf(List.of(2, 2, 3, 3, 3, 3, 4, 5));
    }

    /** Generates the scenario of a seed. */
    public static Scenario of(long seed) {
        RandomSickNodeScenario drawn = new RandomSickNodeScenario(seed);
        ScenarioSetup setup = setup(drawn.nodes, drawn.random);
        for (int fault = 0; fault < FAULTS; fault++) {
            drawn.addFault();
            drawn.atMillis += drawn.span();
        }
        drawn.steps.sort(Comparator.comparingLong(ScenarioStep::atNanos));
        long endNanos = drawn.steps.getLast().atNanos() + 1_000 * MS;
        drawn.steps.add(new ScenarioStep(endNanos, new ScenarioAction.Repair()));
        return new Scenario(setup, drawn.steps, endNanos);
    }

    /** Draws a cluster with file systems. One of an even size may get a QDevice or {@code two_node}. */
    static ScenarioSetup setup(int nodes, RandomSource random) {
        ScenarioSetup setup = ScenarioSetup.DEFAULT
                .withNodes(nodes)
                .withTotem("token: 1000")
                .withTraffic(TrafficProfile.NONE)
                .withFiles(1)
                .withSeed(random.nextLong());
        if (nodes % 2 == 0 && random.nextInt(2) == 0) {
            return setup.withQuorum("device.model: net")
                    .withQuorum("device.votes: 1")
                    .withQuorum("device.timeout: 2000")
                    .withQuorum("device.sync_timeout: 3000")
                    .withQuorum("device.net.host: first")
                    .withQuorum("device.net.algorithm: ffsplit");
        }
        return nodes == 2 && random.nextInt(4) > 0 ? setup.withQuorum("two_node: 1") : setup;
    }

    private void addFault() {
        int node = 1 + random.nextInt(nodes);
        switch (random.nextInt(16)) {
            case 0, 1, 2 ->
                add(node, oneOf(List.of(FilesVerb.SLOW, FilesVerb.HANGING, FilesVerb.FROZEN)), FilesVerb.SOUND);
            case 3 -> add(node, FilesVerb.PAUSED, FilesVerb.RESUMED);
            case 4, 5 -> add(node, oneOf(List.of(FilesVerb.KILLED, FilesVerb.STOPPED)), FilesVerb.STARTED);
            case 6 -> restartAll();
            case 7 -> cutPower(allNodes());
            case 8, 13, 14 -> cutPowerWhileDisksHang();
            case 9 -> cutPower(allNodes().filter(id -> id == node || random.nextInt(2) == 0));
            case 10 -> add(node, oneOf(List.of(NodeVerb.KILL, NodeVerb.LEAVE)), NodeVerb.START);
            case 11 -> add(node, NodeVerb.PAUSE, NodeVerb.RESUME);
            case 12 -> add(isolation(node, nodes), new ScenarioAction.Heal());
            default -> addAfter(0, new ScenarioAction.FileSystemAction(node, FilesVerb.ACCEPT_STALE));
        }
    }

    private IntStream allNodes() {
        return IntStream.rangeClosed(1, nodes);
    }

    /** Stops the file systems in one order, and starts them in another. */
    private void restartAll() {
        FilesVerb end = oneOf(List.of(FilesVerb.KILLED, FilesVerb.STOPPED));
        allNodes().forEach(node -> {
            addAfter(random.nextInt(5_000), new ScenarioAction.FileSystemAction(node, end));
            addAfter(5_000 + span(), new ScenarioAction.FileSystemAction(node, FilesVerb.STARTED));
        });
        atMillis += span();
    }

    private void cutPower(IntStream victims) {
        victims.forEach(node -> add(node, NodeVerb.KILL, NodeVerb.START));
        atMillis += 2 * span();
    }

    /** Leaves some disks seconds behind the others, often with the record of an earlier term. */
    private void cutPowerWhileDisksHang() {
        allNodes()
                .filter(_ -> random.nextInt(2) == 0)
                .forEach(node -> addAfter(0, new ScenarioAction.FileSystemAction(node, FilesVerb.HANGING)));
        atMillis += span();
        add(1 + random.nextInt(nodes), oneOf(List.of(FilesVerb.KILLED, FilesVerb.STOPPED)), FilesVerb.STARTED);
        atMillis += span();
        cutPower(allNodes());
    }

    static ScenarioAction isolation(int node, int nodes) {
        List<Integer> others =
                IntStream.rangeClosed(1, nodes).filter(id -> id != node).boxed().toList();
        return new ScenarioAction.Partition(List.of(others, List.of(node)));
    }

    private void add(int node, FilesVerb fault, FilesVerb cure) {
        add(new ScenarioAction.FileSystemAction(node, fault), new ScenarioAction.FileSystemAction(node, cure));
    }

    private void add(int node, NodeVerb fault, NodeVerb cure) {
        add(new ScenarioAction.NodeAction(fault, node), new ScenarioAction.NodeAction(cure, node));
    }

    private void add(ScenarioAction fault, ScenarioAction cure) {
        addAfter(0, fault);
        addAfter(2 * span(), cure);
    }

    private void addAfter(long millis, ScenarioAction action) {
        steps.add(new ScenarioStep((atMillis + millis) * MS, action));
    }

    /** Returns a random duration in ms, on the scale of a sync, an eviction or a restart. */
    private long span() {
        return 1L + random.nextInt(oneOf(List.of(1_000, 5_000, 10_000, 10_000)));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
