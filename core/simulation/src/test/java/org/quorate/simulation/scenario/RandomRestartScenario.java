package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.base.RandomSource;
import org.quorate.simulation.scenario.ScenarioAction.FilesVerb;
import org.quorate.simulation.scenario.ScenarioAction.NodeVerb;

/**
 * Generates a cluster whose machines and file systems stop and start in any order. No fault is cured on a schedule, so
 * the cluster is seldom whole, and one partial group follows another. That tests the wait for newer files.
 */
public final class RandomRestartScenario {
    private static final long MS = 1_000_000;
    private static final int STEPS_PER_NODE = 8;

    private final RandomSource random;
    private final int nodes;
    private final List<ScenarioStep> steps = new ArrayList<>();
    private final Set<Integer> off = new HashSet<>();
    private final Set<Integer> withoutPmxcfs = new HashSet<>();
    private final Set<Integer> withSickDisk = new HashSet<>();

    /** The nodes that are paused or isolated, and the actions that bring them back. */
    private final Map<Integer, ScenarioAction> away = new HashMap<>();

    private long atMillis = 5_000;

    private RandomRestartScenario(long seed) {
        random = RandomSource.seeded(seed);
        nodes = oneOf(List.of(2, 3, 3, 3, 3, 3, 4, 5));
    }

    /** Generates the scenario of a seed. */
    public static Scenario of(long seed) {
        return new RandomRestartScenario(seed).draw();
    }

    private Scenario draw() {
        ScenarioSetup setup = RandomSickNodeScenario.setup(nodes, random);
        for (int step = 0; step < STEPS_PER_NODE * nodes; step++) {
            change(1 + random.nextInt(nodes));
            atMillis += random.nextInt(3) == 0 ? random.nextInt(300) : 1_000 + random.nextInt(4_000);
        }
        add(new ScenarioAction.Repair());
        return new Scenario(setup, steps, atMillis * MS);
    }

    private void change(int node) {
        ScenarioAction comeback = away.remove(node);
        if (comeback != null) {
            add(comeback);
        } else if (off.remove(node)) {
            boot(node);
        } else if (happens(15)) {
            pauseOrIsolate(node);
        } else if (withSickDisk.contains(node) && happens(50)) {
            stop(node, NodeVerb.KILL);
        } else if (happens(40)) {
            stop(node, oneOf(List.of(NodeVerb.KILL, NodeVerb.KILL, NodeVerb.LEAVE, NodeVerb.CRASH)));
        } else if (withoutPmxcfs.remove(node)) {
            add(node, FilesVerb.STARTED);
        } else if (happens(65)) {
            withoutPmxcfs.add(node);
            add(node, oneOf(List.of(FilesVerb.STOPPED, FilesVerb.KILLED)));
        } else {
            withSickDisk.add(node);
            add(node, oneOf(List.of(FilesVerb.HANGING, FilesVerb.FROZEN)));
        }
    }

    private void stop(int node, NodeVerb how) {
        off.add(node);
        withoutPmxcfs.remove(node);
        add(new ScenarioAction.NodeAction(how, node));
    }

    private void boot(int node) {
        if (withSickDisk.remove(node)) {
            add(node, FilesVerb.SOUND);
        }
        add(new ScenarioAction.NodeAction(NodeVerb.START, node));
        if (happens(30)) {
            withoutPmxcfs.add(node);
            add(node, FilesVerb.STOPPED);
        } else {
            add(node, FilesVerb.STARTED);
        }
    }

    private void pauseOrIsolate(int node) {
        ScenarioAction heal = new ScenarioAction.Heal();
        if (away.containsValue(heal) || happens(50)) {
            add(new ScenarioAction.NodeAction(NodeVerb.PAUSE, node));
            away.put(node, new ScenarioAction.NodeAction(NodeVerb.RESUME, node));
        } else {
            add(RandomSickNodeScenario.isolation(node, nodes));
            away.put(node, heal);
        }
    }

    private void add(int node, FilesVerb verb) {
        add(new ScenarioAction.FileSystemAction(node, verb));
    }

    private void add(ScenarioAction action) {
        steps.add(new ScenarioStep(atMillis * MS, action));
    }

    private boolean happens(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
