package org.quorate.simulation.scenario;

import org.quorate.base.RandomSource;

/** Generates a cluster from a seed, and lets {@link RandomScenario} add the faults. */
public final class RandomClusterScenario {
    private static final int MOST_NODES = 5;

    private RandomClusterScenario() {}

    /** Generates a cluster of 2 to 5 nodes and the given number of faults. */
    public static Scenario withFaults(long seed, int faults) {
        RandomSource random = RandomSource.seeded(seed);
        return generate(new RandomScenario(random, FaultProfile.ALL, randomSetup(random)), faults);
    }

    /**
     * Generates a cluster of 2 to 5 nodes with file systems, and the given number of faults of the cluster and of the
     * file systems.
     */
    public static Scenario withFiles(long seed, int faults) {
        RandomSource random = RandomSource.seeded(seed);
        return generate(new RandomScenario(random, FaultProfile.FILES, randomFilesSetup(random)), faults);
    }

    private static Scenario generate(RandomScenario scenario, int faults) {
        long at = RandomScenario.START_MILLIS;
        for (int i = 0; i < faults; i++) {
            scenario.addFault(at);
            at += scenario.gap();
        }
        return scenario.repaired(at);
    }

    private static ScenarioSetup randomFilesSetup(RandomSource random) {
        ScenarioSetup setup = ScenarioSetup.DEFAULT
                .withNodes(3 + random.nextInt(MOST_NODES - 2))
                .withTotem("token: 1000")
                .withTotem("netmtu: 1400");
        setup = switch (random.nextInt(8)) {
            case 0 -> setup.withQuorum("wait_for_all: 1");
            case 1 -> setup.withVotes(1 + random.nextInt(setup.nodes()), random.nextInt(4));
            case 2 -> withRandomQuorum(setup.withNodes(2 + random.nextInt(MOST_NODES - 1)), random);
            default -> setup;
        };
        setup = setup.withTraffic(random.nextInt(3) == 0 ? TrafficProfile.LIGHT : TrafficProfile.NONE)
                .withFiles(1 + random.nextInt(3))
                .withSeed(random.nextLong());
        return withDetectionOfSeed(setup.withMajorityWrites(setup.seed() % 2 == 0));
    }

    private static ScenarioSetup randomSetup(RandomSource random) {
        ScenarioSetup setup = ScenarioSetup.DEFAULT
                .withNodes(2 + random.nextInt(MOST_NODES - 1))
                .withLinks(1 + random.nextInt(2))
                .withTotem("token: 1000")
                .withTotem("netmtu: 1400");
        if (random.nextInt(2) == 0) {
            setup = setup.withCrypto("aes256 sha256");
        }
        setup = withRandomQuorum(setup, random);
        return withDetectionOfSeed(
                setup.withTraffic(random.nextInt(3) == 0 ? TrafficProfile.LIGHT : TrafficProfile.MIXED)
                        .withSeed(random.nextLong()));
    }

    /**
     * Chooses the failure detection from the seed. Most seeds get the defaults. The others get corosync's timing, which
     * udpu always uses, or the shortest possible {@code silence_timeout}.
     */
    static ScenarioSetup withDetectionOfSeed(ScenarioSetup setup) {
        return switch (Math.floorMod(setup.seed(), 5)) {
            case 0 -> setup.withTotem("fast_recovery: no").withTotem("fast_failover: no");
            case 1 -> setup.withTotem("silence_timeout: 500");
            default -> setup;
        };
    }

    private static ScenarioSetup withRandomQuorum(ScenarioSetup setup, RandomSource random) {
        return switch (random.nextInt(6)) {
            case 0 -> setup.withQuorum("wait_for_all: 1");
            case 1 -> setup.withQuorum("auto_tie_breaker: 1");
            case 2 -> setup.withVotes(1 + random.nextInt(setup.nodes()), random.nextInt(4));
            case 3 ->
                setup.nodes() == 2
                        ? setup.withQuorum("two_node: 1")
                        : setup.withQuorum("last_man_standing: 1").withQuorum("wait_for_all: 1");
            default -> setup;
        };
    }
}
