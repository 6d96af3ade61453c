package org.quorate.simulation.scenario;

import java.util.List;
import org.quorate.base.RandomSource;

/**
 * Adds false or late crash signals to a random scenario: firewalls that reject datagrams, and exit notices that are
 * withheld or replayed. It has its own random source, so that it does not change the other faults of a seed.
 */
final class FalseCrashSignalInjector {
    private static final long MS = 1_000_000;

    /** The maximum delay of an added step. It is less than the shortest gap between two faults. */
    private static final int MOST_DELAY_MILLIS = 400;

    private FalseCrashSignalInjector() {}

    /** Randomly withholds the exit notice of the last step, and randomly adds one step shortly after it. */
    static void follow(List<ScenarioStep> steps, ScenarioSetup setup, FaultProfile profile) {
        ScenarioStep last = steps.getLast();
        RandomSource random = RandomSource.seeded(setup.seed() ^ last.atNanos());
        if (last.action() instanceof ScenarioAction.NodeAction(ScenarioAction.NodeVerb verb, int nodeId)
                && verb == ScenarioAction.NodeVerb.CRASH
                && random.nextInt(4) == 0) {
            steps.set(
                    steps.size() - 1,
                    new ScenarioStep(
                            last.atNanos(), new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.KILLALL, nodeId)));
        }
        long atNanos = last.atNanos() + (1 + random.nextInt(MOST_DELAY_MILLIS)) * MS;
        List<Integer> crashed = crashedNodes(steps);
        int choice = random.nextInt(8);
        if (choice == 0 && profile.hasNetwork()) {
            long nanos = (100 + random.nextInt(random.nextInt(4) == 0 ? 6_000 : 900)) * MS;
            int nodeId = 1 + random.nextInt(setup.nodes());
            steps.add(new ScenarioStep(atNanos, new ScenarioAction.Reject(nodeId, nanos, random.nextInt(2) == 0)));
        } else if (choice < 4 && !crashed.isEmpty()) {
            int nodeId = crashed.get(random.nextInt(crashed.size()));
            steps.add(
                    new ScenarioStep(atNanos, new ScenarioAction.NodeAction(ScenarioAction.NodeVerb.ANNOUNCE, nodeId)));
        }
    }

    private static List<Integer> crashedNodes(List<ScenarioStep> steps) {
        return steps.stream()
                .map(ScenarioStep::action)
                .<Integer>mapMulti((action, nodeIds) -> {
                    if (action instanceof ScenarioAction.NodeAction(ScenarioAction.NodeVerb verb, int nodeId)
                            && (verb == ScenarioAction.NodeVerb.CRASH || verb == ScenarioAction.NodeVerb.KILLALL)) {
                        nodeIds.accept(nodeId);
                    }
                })
                .toList();
    }
}
