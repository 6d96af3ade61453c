package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.quorate.base.RandomSource;
import org.quorate.simulation.device.ProcessLifecycleAction;
import org.quorate.simulation.device.SimulatedQnetd.Disk;
import org.quorate.simulation.scenario.QdeviceScenarioActions.CutOff;
import org.quorate.simulation.scenario.QdeviceScenarioActions.DeviceProcessAction;
import org.quorate.simulation.scenario.QdeviceScenarioActions.ServerDiskAction;
import org.quorate.simulation.scenario.QdeviceScenarioActions.ServerProcessAction;
import org.quorate.simulation.scenario.QdeviceScenarioActions.ServerTimingAction;
import org.quorate.simulation.scenario.ScenarioAction.FileSystemAction;
import org.quorate.simulation.scenario.ScenarioAction.FilesVerb;
import org.quorate.simulation.scenario.ScenarioAction.NodeAction;
import org.quorate.simulation.scenario.ScenarioAction.NodeVerb;

/**
 * Generates two nodes with a QDevice, which take turns in being alone: after power losses, pauses and partitions, and
 * while qnetd restarts or loses its disk. The faults begin when the nodes have agreed on their witness.
 */
public final class RandomWitnessScenario {
    private static final long MS = 1_000_000;
    private static final long CALM_MILLIS = 45_000;
    private static final int EPISODES = 2;

    private final RandomSource random;
    private final int servers;
    private final List<ScenarioStep> steps = new ArrayList<>();
    private long atMillis;

    private RandomWitnessScenario(long seed) {
        random = RandomSource.seeded(seed);
        servers = oneOf(List.of(1, 1, 1, 2));
    }

    /** Generates the scenario of a seed. */
    public static Scenario of(long seed) {
        return new RandomWitnessScenario(seed).draw();
    }

    private Scenario draw() {
        ScenarioSetup setup = ScenarioSetup.DEFAULT
                .withNodes(2)
                .withTotem("token: 1000")
                .withTraffic(TrafficProfile.NONE)
                .withFiles(1)
                .withSeed(random.nextLong())
                .withQuorum("device.model: net")
                .withQuorum("device.votes: 1")
                .withQuorum("device.timeout: 2000")
                .withQuorum("device.sync_timeout: " + oneOf(List.of(3000, 30_000)))
                .withQuorum("device.net.host: first")
                .withQuorum(
                        "device.net.algorithm: " + oneOf(List.of("ffsplit", "ffsplit", "ffsplit", "lms", "2nodelms")));
        for (int episode = 0; episode < EPISODES; episode++) {
            atMillis += episode == 0 || happens(40) ? CALM_MILLIS : span();
            long start = atMillis;
            addEpisode(1 + random.nextInt(2));
            for (int faults = random.nextInt(3); faults > 0; faults--) {
                addSideFault(start - 5_000 + random.nextInt((int) (atMillis - start + 5_000)));
            }
        }
        steps.sort(Comparator.comparingLong(ScenarioStep::atNanos));
        long endNanos = steps.getLast().atNanos() + 1_000 * MS;
        steps.add(new ScenarioStep(endNanos, new ScenarioAction.Repair()));
        return new Scenario(servers == 2 ? setup.withQuorum("device.net.second_host: second") : setup, steps, endNanos);
    }

    /** Takes one node away and then the other, and brings them back one at a time. */
    private void addEpisode(int first) {
        ScenarioAction firstReturns = takeAway(first);
        atMillis += happens(50) ? random.nextInt(3) * random.nextInt(200) : span();
        ScenarioAction secondReturns = takeAway(3 - first);
        if (happens(40)) {
            int server = server();
            add(atMillis, new ServerProcessAction(server, ProcessLifecycleAction.LOST));
            add(atMillis + span(), new ServerProcessAction(server, ProcessLifecycleAction.STARTED));
        }
        boolean isInOrder = happens(70);
        atMillis += span();
        add(atMillis, isInOrder ? firstReturns : secondReturns);
        atMillis += span() + oneOf(List.of(0, 8_000, 25_000));
        if (happens(40)) {
            add(atMillis, new NodeAction(NodeVerb.KILL, isInOrder ? first : 3 - first));
            add(atMillis + span() + 10_000, new NodeAction(NodeVerb.START, isInOrder ? first : 3 - first));
        }
        add(atMillis, isInOrder ? secondReturns : firstReturns);
        atMillis += span() + 10_000;
    }

    /** Returns the action that brings the node back. */
    private ScenarioAction takeAway(int node) {
        return switch (random.nextInt(10)) {
            case 0, 1 -> {
                add(atMillis, new NodeAction(NodeVerb.PAUSE, node));
                yield new NodeAction(NodeVerb.RESUME, node);
            }
            case 2 -> {
                add(atMillis, RandomSickNodeScenario.isolation(node, 2));
                add(atMillis, new CutOff(1, List.of(node)));
                add(atMillis + 2 * span(), new CutOff(1, List.of()));
                yield new ScenarioAction.Heal();
            }
            default -> {
                add(
                        atMillis,
                        new NodeAction(
                                oneOf(List.of(
                                        NodeVerb.KILL, NodeVerb.KILL, NodeVerb.KILL, NodeVerb.CRASH, NodeVerb.LEAVE)),
                                node));
                yield new NodeAction(NodeVerb.START, node);
            }
        };
    }

    private void addSideFault(long at) {
        int node = 1 + random.nextInt(2);
        int server = server();
        switch (random.nextInt(10)) {
            case 0, 1 -> add(at, new ServerDiskAction(server, Disk.LOST));
            case 2 ->
                add(
                        at,
                        new ServerDiskAction(server, oneOf(List.of(Disk.FAILING, Disk.HANGING, Disk.UNUSED))),
                        new ServerDiskAction(server, Disk.SOUND));
            case 3 ->
                add(
                        at,
                        new ServerProcessAction(server, ProcessLifecycleAction.KILLED),
                        new ServerProcessAction(server, ProcessLifecycleAction.STARTED));
            case 4 ->
                add(
                        at,
                        new ServerTimingAction(server, false, random.nextInt(1_000) * MS),
                        new ServerTimingAction(server, false, 0));
            case 5 ->
                add(
                        at,
                        new DeviceProcessAction(node, ProcessLifecycleAction.KILLED),
                        new DeviceProcessAction(node, ProcessLifecycleAction.STARTED));
            case 6 ->
                add(
                        at,
                        new FileSystemAction(node, oneOf(List.of(FilesVerb.KILLED, FilesVerb.STOPPED))),
                        new FileSystemAction(node, FilesVerb.STARTED));
            case 7 ->
                add(at, new FileSystemAction(node, FilesVerb.PAUSED), new FileSystemAction(node, FilesVerb.RESUMED));
            default ->
                add(
                        at,
                        new FileSystemAction(node, oneOf(List.of(FilesVerb.HANGING, FilesVerb.FROZEN))),
                        new FileSystemAction(node, FilesVerb.SOUND));
        }
    }

    private int server() {
        return 1 + random.nextInt(servers);
    }

    private void add(long at, ScenarioAction fault, ScenarioAction cure) {
        add(at, fault);
        add(at + 2 * span(), cure);
    }

    private void add(long at, ScenarioAction action) {
        steps.add(new ScenarioStep(at * MS, action));
    }

    /** Returns a random duration in ms, on the scale of a write, an eviction or a handover. */
    private long span() {
        return 1L + random.nextInt(oneOf(List.of(1_000, 6_000, 15_000)));
    }

    private boolean happens(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
