package org.quorate.simulation.scenario;

import org.quorate.simulation.SimulatedCluster;

/**
 * Runs traffic under faults that one seed determines: faults of the network, of machines, of their clocks and disks,
 * and of clients. Then everything is repaired, and the cluster must form one ring again. All
 * {@link org.quorate.simulation.invariant.InvariantChecker} are checked throughout. A violation is thrown as an
 * {@link AssertionError} that names the seed.
 */
public final class RandomFaultRunner {
    private RandomFaultRunner() {}

    /**
     * Creates a cluster of 2 to 5 nodes and runs it.
     *
     * @param seed determines the whole run
     * @param disturbances the number of faults, which are about 2 s apart
     * @return the fingerprint of the run, which is equal for equal arguments
     * @throws AssertionError if an invariant was violated
     */
    public static long run(long seed, int disturbances) {
        return run(seed, disturbances, 0).fingerprint();
    }

    /**
     * Runs like {@link #run(long, int)}, with a flight recorder on every node.
     *
     * @param recordingBytes the memory of each node's flight recorder
     * @return the cluster after the run
     */
    public static SimulatedCluster run(long seed, int disturbances, long recordingBytes) {
        Scenario scenario = RandomClusterScenario.withFaults(seed, disturbances);
        ScenarioRun run = new ScenarioRun(
                scenario,
                (clusterSeed, observer) ->
                        scenario.setup().plan().recording(recordingBytes).build(clusterSeed, observer),
                null);
        try {
            run.run();
            return run.cluster();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + " with " + disturbances + " disturbances, after "
                            + run.cluster().nowNanos() / 1_000_000 + " ms of virtual time: " + e.getMessage(),
                    e);
        }
    }
}
