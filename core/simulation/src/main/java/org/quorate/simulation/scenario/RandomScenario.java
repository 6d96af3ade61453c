package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.simulation.SimulatedDisk;

/** Generates a scenario for a cluster from a seed: faults about 2 s apart, and finally the repair. */
public final class RandomScenario {
    private static final long MS = 1_000_000;
    static final long START_MILLIS = 8_000;
    private static final int WORKERS = 2;

    private final RandomSource random;
    private final FaultProfile profile;
    private final ScenarioSetup setup;
    private final List<ScenarioStep> steps = new ArrayList<>();

    RandomScenario(RandomSource random, FaultProfile profile, ScenarioSetup setup) {
        this.random = random;
        this.profile = profile;
        this.setup = setup;
    }

    /** Generates faults of the given profile for a given cluster and duration, from the seed of the setup. */
    public static Scenario of(ScenarioSetup setup, FaultProfile profile, long durationNanos) {
        RandomSource random = RandomSource.seeded(setup.seed());
        ScenarioSetup chosen = profile.hasFiles() && setup.files() == 0 ? setup.withFiles(WORKERS) : setup;
        RandomScenario scenario = new RandomScenario(random, profile, chosen);
        if (profile == FaultProfile.NONE) {
            return new Scenario(setup, List.of(), durationNanos);
        }
        long at = START_MILLIS;
        while (at * MS < durationNanos) {
            scenario.addFault(at);
            at += scenario.gap();
        }
        return scenario.repaired(at);
    }

    int gap() {
        return 500 + random.nextInt(3_000);
    }

    Scenario repaired(long atMillis) {
        steps.add(new ScenarioStep(atMillis * MS, new ScenarioAction.Repair()));
        return new Scenario(setup, steps, atMillis * MS);
    }

    void addFault(long atMillis) {
        ScenarioAction action = null;
        if (profile.hasFiles() && random.nextInt(3) == 0) {
            action = filesFault();
        }
        while (action == null) {
            action = switch (random.nextInt(4)) {
                case 0 -> profile.hasNetwork() ? networkFault() : null;
                case 1 -> profile.hasNodes() ? nodeFault() : null;
                case 2 -> profile.hasDisks() && random.nextInt(3) == 0 ? diskFault() : null;
                default -> draw();
            };
        }
        steps.add(new ScenarioStep(atMillis * MS, oneWayNowAndThen(action, atMillis)));
        FalseCrashSignalInjector.follow(steps, setup, profile);
    }

    /**
     * Replaces a third of all partitions with a one-way fault, in which one node cannot send or cannot receive. The
     * time of the step, which is random, decides.
     */
    static ScenarioAction oneWayNowAndThen(ScenarioAction action, long atMillis) {
        if (!(action instanceof ScenarioAction.Partition partition) || atMillis % 3 != 0) {
            return action;
        }
        int node = partition.groups().getLast().getFirst();
        return new ScenarioAction.Cut(
                true,
                atMillis % 2 == 0
                        ? new NetworkPathSelector(node, NetworkPathSelector.ANY, false, NetworkPathSelector.ANY)
                        : new NetworkPathSelector(NetworkPathSelector.ANY, node, false, NetworkPathSelector.ANY));
    }

    /**
     * Returns one of the actions that network and node profiles both need most: those that break up rings and form new
     * ones.
     */
    private @Nullable ScenarioAction draw() {
        return switch (random.nextInt(5)) {
            case 0 -> profile.hasNetwork() ? new ScenarioAction.Partition(twoGroups()) : null;
            case 1, 2 -> profile.hasNetwork() ? new ScenarioAction.Heal() : null;
            case 3 -> profile.hasNodes() ? new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.START, node()) : null;
            default -> clientAction();
        };
    }

    private int node() {
        return 1 + random.nextInt(setup.nodes());
    }

    private ScenarioAction clientAction() {
        ScenarioAction.ClientVerb[] verbs = {
            ScenarioAction.ClientVerb.JOINS,
            ScenarioAction.ClientVerb.JOINS,
            ScenarioAction.ClientVerb.LEAVES,
            ScenarioAction.ClientVerb.DIES
        };
        return new ScenarioAction.ClientAction(node(), 1 + random.nextInt(3), verbs[random.nextInt(verbs.length)]);
    }

    private List<List<Integer>> twoGroups() {
        List<Integer> left = new ArrayList<>();
        List<Integer> right = new ArrayList<>();
        for (int id = 1; id <= setup.nodes(); id++) {
            (random.nextInt(2) == 0 ? left : right).add(id);
        }
        if (left.isEmpty() || right.isEmpty()) {
            return List.of(left.isEmpty() ? right : left);
        }
        return List.of(left, right);
    }

    /**
     * Selects random paths: all paths, one link, one direction between two nodes, or everything that one node sends or
     * receives.
     */
    private NetworkPathSelector paths() {
        int link = random.nextInt(3) == 0 ? random.nextInt(setup.links()) : NetworkPathSelector.ANY;
        return switch (random.nextInt(5)) {
            case 0 -> new NetworkPathSelector(node(), NetworkPathSelector.ANY, false, link);
            case 1 -> new NetworkPathSelector(NetworkPathSelector.ANY, node(), false, link);
            case 2 -> new NetworkPathSelector(node(), node(), false, link);
            default -> new NetworkPathSelector(NetworkPathSelector.ANY, NetworkPathSelector.ANY, false, link);
        };
    }

    private ScenarioAction networkFault() {
        return switch (random.nextInt(10)) {
            case 0 -> new ScenarioAction.ClearPathFaults(NetworkPathSelector.ALL);
            case 1 -> new ScenarioAction.Loss(random.nextInt(30) / 100.0, paths());
            case 2 -> new ScenarioAction.Bursts((1 + random.nextInt(20)) / 1000.0, 1 + random.nextInt(200), paths());
            case 3 -> {
                long jitter = random.nextInt(5_000) * 1_000L;
                yield new ScenarioAction.Latency(jitter + random.nextInt(2_000) * 1_000L, jitter, paths());
            }
            case 4 -> new ScenarioAction.Duplication(random.nextInt(30) / 100.0, paths());
            case 5 -> new ScenarioAction.Reordering(random.nextInt(30) / 100.0, (1 + random.nextInt(50)) * MS, paths());
            case 6 -> new ScenarioAction.Corruption(random.nextInt(5) / 100.0, paths());
            case 7 -> new ScenarioAction.Mtu(700 + random.nextInt(802), random.nextInt(setup.links()));
            case 8 -> new ScenarioAction.Cut(true, paths());
            default -> new ScenarioAction.Partition(twoGroups());
        };
    }

    private ScenarioAction nodeFault() {
        return switch (random.nextInt(9)) {
            case 0 -> new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.KILL, node());
            case 1 -> new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.CRASH, node());
            case 2 -> new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.START, node());
            case 3 -> new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.LEAVE, node());
            case 4 -> new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.PAUSE, node());
            case 5 -> new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.RESUME, node());
            case 6 -> new ScenarioAction.SlowCpu(node(), random.nextInt(3) * 100_000L);
            case 7 -> new ScenarioAction.ClockDrift(node(), (random.nextInt(3) - 1) * (1 + random.nextInt(20_000)));
            default -> clientAction();
        };
    }

    private ScenarioAction filesFault() {
        ScenarioAction.FilesVerb[] verbs = {
            ScenarioAction.FilesVerb.KILLED,
            ScenarioAction.FilesVerb.KILLED,
            ScenarioAction.FilesVerb.STOPPED,
            ScenarioAction.FilesVerb.STARTED,
            ScenarioAction.FilesVerb.STARTED,
            ScenarioAction.FilesVerb.STARTED,
            ScenarioAction.FilesVerb.STARTED,
            ScenarioAction.FilesVerb.PAUSED,
            ScenarioAction.FilesVerb.RESUMED,
            ScenarioAction.FilesVerb.RESUMED,
            ScenarioAction.FilesVerb.FAILING,
            ScenarioAction.FilesVerb.SLOW,
            ScenarioAction.FilesVerb.HANGING,
            ScenarioAction.FilesVerb.FROZEN,
            ScenarioAction.FilesVerb.SOUND,
            ScenarioAction.FilesVerb.SOUND,
            ScenarioAction.FilesVerb.SOUND
        };
        return new ScenarioAction.FileSystemAction(node(), verbs[random.nextInt(verbs.length)]);
    }

    private ScenarioAction diskFault() {
        SimulatedDisk.Fault[] faults = SimulatedDisk.Fault.values();
        return switch (random.nextInt(3)) {
            case 0 -> new ScenarioAction.DiskFault(node(), faults[random.nextInt(faults.length)]);
            case 1 -> new ScenarioAction.DiskChange(node(), ScenarioAction.DiskVerb.LOST);
            default ->
                new ScenarioAction.DiskChange(
                        node(),
                        random.nextInt(2) == 0 ? ScenarioAction.DiskVerb.BACKUP : ScenarioAction.DiskVerb.RESTORED);
        };
    }
}
