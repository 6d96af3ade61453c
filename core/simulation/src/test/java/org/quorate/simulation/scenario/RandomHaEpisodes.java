package org.quorate.simulation.scenario;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.stream.IntStream;
import org.quorate.base.RandomSource;
import org.quorate.simulation.ha.Backup;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.ha.LeaseSetup;
import org.quorate.simulation.scenario.HaScenarioActions.MachineVerb;
import org.quorate.simulation.scenario.ScenarioAction.FilesVerb;
import org.quorate.simulation.scenario.ScenarioAction.NodeVerb;

/**
 * Draws sequences of steps that independent faults would almost never form, such as a failover that old files then undo. Each method
 * returns after how many ms other faults may follow.
 */
final class RandomHaEpisodes {
    private static final long MS = 1_000_000;

    private final ScenarioSetup setup;
    private final RandomSource random;
    private final RandomLeaseActions.Steps steps;
    private final int takeoverMillis;

    RandomHaEpisodes(ScenarioSetup setup, RandomSource random, RandomLeaseActions.Steps steps, int takeoverMillis) {
        this.setup = setup;
        this.random = random;
        this.steps = steps;
        this.takeoverMillis = takeoverMillis;
    }

    /** Adds an episode that is aimed at this service or its node. */
    int add(HaSetup.Service service) {
        int node = service.nodeId();
        if (!setup.nodeLists().isEmpty()) {
            return command(MachineVerb.ADD_NODE, setup.nodes());
        }
        LeaseSetup leases = requireNonNull(setup.ha()).leases();
        boolean hasDevice = setup.quorum().contains(RandomLeaseActions.DEVICE);
        return switch (random.nextInt(9)) {
            case 0, 1 -> importBackup(service);
            case 2, 3 -> restartWithOldFiles(node);
            // Locks do not survive a suspension.
            case 4, 5 -> leases != null && leases.unguarded().isEmpty() ? suspend(node) : importBackup(service);
            case 6 -> command(random.nextInt(2) == 0 ? MachineVerb.RENAME : MachineVerb.RENAME_BY_HAND, anyNode());
            case 7 -> hasDevice ? removeDevice(node) : rebootInTurn(node);
            default ->
                hasDevice ? removeDevice(node) : setup.nodes() > 2 ? removeNode(anyNode()) : restartFencedNodes();
        };
    }

    private int importBackup(HaSetup.Service service) {
        steps.addAfter(0, new HaScenarioActions.TakeBackup());
        int millis;
        if (random.nextInt(3) > 0) {
            steps.addAfter(1, new HaScenarioActions.Migrate(service.id(), next(service.nodeId())));
            millis = 5_000 + random.nextInt(40_000);
        } else {
            add(1, NodeVerb.KILL, service.nodeId());
            add(10_000, MachineVerb.CONFIRM_OFF, service.nodeId());
            add(30_000, NodeVerb.START, service.nodeId());
            if (random.nextInt(2) == 0) {
                steps.addAfter(12_000 + random.nextInt(10_000), new HaScenarioActions.TakeBackup());
            }
            millis = 25_000 + random.nextInt(40_000);
        }
        List<Backup.Scope> scopes = List.of(Backup.Scope.values());
        steps.addAfter(millis, new HaScenarioActions.Import(scopes.get(random.nextInt(scopes.size()))));
        return Math.max(0, millis - 10_000 + random.nextInt(25_000));
    }

    /** A node misses a failover, and is then the first or the only one with a file system. */
    private int restartWithOldFiles(int node) {
        List<Integer> others = isolate(0, node);
        int millis = takeoverMillis;
        if (random.nextInt(2) == 0) {
            add(0, FilesVerb.NEVER_WAITS, node);
        }
        boolean losesRing = setup.nodes() == 2 && random.nextInt(2) == 0;
        steps.addAfter(millis + 3_000, new ScenarioAction.Heal());
        if (random.nextInt(2) == 0) {
            add(millis, FilesVerb.KILLED, node);
            add(millis + random.nextInt(15_000), FilesVerb.STARTED, node);
        }
        for (int other : others) {
            int backMillis = millis + 10_000 + random.nextInt(setup.nodes() == 2 ? 150_000 : 40_000);
            if (losesRing) {
                add(millis, NodeVerb.CRASH, other);
                add(backMillis, NodeVerb.START, other);
            } else {
                add(millis, FilesVerb.KILLED, other);
                add(backMillis, FilesVerb.STARTED, other);
            }
        }
        return millis + (setup.nodes() == 2 ? 100_000 : 30_000);
    }

    /** A guard whose clock has stopped depends on its peers, so no other fault comes before it has heard them. */
    private int suspend(int node) {
        int millis = 1 + random.nextInt(takeoverMillis * 3 / 2);
        boolean isCounted = random.nextInt(2) == 0;
        steps.addAfter(0, new HaScenarioActions.Suspend(node, millis * MS, isCounted));
        if (isCounted && random.nextInt(2) == 0) {
            isolate(millis - 1, node);
            steps.addAfter(millis + random.nextInt(30_000), new ScenarioAction.Heal());
        }
        return millis + 15_000;
    }

    /** The next node goes down before the managers of the last one are back. */
    private int rebootInTurn(int survivor) {
        int first = next(survivor);
        add(0, MachineVerb.SHUTDOWN, first);
        add(30_000, NodeVerb.START, first);
        add(30_001, MachineVerb.HA_KILLED, first);
        add(35_000 + random.nextInt(10_000), MachineVerb.REBOOT, next(first));
        add(45_000 + random.nextInt(60_000), MachineVerb.HA_STARTED, first);
        return 50_000;
    }

    private int restartFencedNodes() {
        isolate(0, 1);
        for (int round = 1; round <= 2; round++) {
            add(round * (takeoverMillis + 40_000), NodeVerb.START, 1);
            add(round * (takeoverMillis + 40_000), NodeVerb.START, 2);
        }
        return 2 * (takeoverMillis + 40_000);
    }

    /** The absent node still has the QDevice in its file, so it is started where it reaches its peer. */
    private int removeDevice(int node) {
        if (random.nextInt(3) == 0) {
            steps.addAfter(0, new HaScenarioActions.RemoveDevice());
            return 5_000 + random.nextInt(20_000);
        }
        int millis = 25_000 + random.nextInt(20_000);
        add(0, NodeVerb.KILL, next(node));
        steps.addAfter(millis, new HaScenarioActions.RemoveDevice());
        add(millis + takeoverMillis, NodeVerb.START, next(node));
        return millis + takeoverMillis + 5_000;
    }

    private int removeNode(int node) {
        int kind = random.nextInt(4);
        if (kind == 0) {
            add(0, NodeVerb.KILL, node);
        } else if (kind == 1) {
            isolate(0, node);
        }
        int millis = kind < 2 ? 10_000 + random.nextInt(20_000) : 0;
        add(millis, random.nextInt(2) == 0 ? MachineVerb.REMOVE_NODE : MachineVerb.REMOVE_NODE_BY_HAND, node);
        return millis + random.nextInt(30_000);
    }

    private int command(MachineVerb verb, int node) {
        add(0, verb, node);
        return random.nextInt(40_000);
    }

    /** Cuts a node off, and returns the others. */
    private List<Integer> isolate(int millis, int node) {
        List<Integer> others = IntStream.rangeClosed(1, setup.nodes())
                .filter(id -> id != node)
                .boxed()
                .toList();
        steps.addAfter(millis, new ScenarioAction.Partition(List.of(List.of(node), others)));
        return others;
    }

    private int next(int node) {
        return 1 + node % setup.nodes();
    }

    private int anyNode() {
        return 1 + random.nextInt(setup.nodes());
    }

    private void add(int millis, MachineVerb verb, int node) {
        steps.addAfter(millis, new HaScenarioActions.OnMachine(verb, node));
    }

    private void add(int millis, NodeVerb verb, int node) {
        steps.addAfter(millis, new ScenarioAction.NodeAction(verb, node));
    }

    private void add(int millis, FilesVerb verb, int node) {
        steps.addAfter(millis, new ScenarioAction.FileSystemAction(node, verb));
    }
}
