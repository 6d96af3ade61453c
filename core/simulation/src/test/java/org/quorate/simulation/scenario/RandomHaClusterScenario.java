package org.quorate.simulation.scenario;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.stream.IntStream;
import org.quorate.base.RandomSource;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.scenario.HaScenarioActions.ServiceVerb;

/** Generates a cluster with HA services from a seed, and adds {@link RandomHaEpisodes} or the bursts of {@link RandomHaScenario}. */
public final class RandomHaClusterScenario {
    private static final String UNIT = "systemd:web.service";

    /**
     * Like {@link RandomHaScenario#TAKEOVER_MILLIS}, with leases and the default failover time. The run goes on anyway
     * while a service is owed.
     */
    private static final int PATIENT_TAKEOVER_MILLIS = 105_000;

    /** The same with a short failover time. */
    private static final int HASTY_TAKEOVER_MILLIS = 40_000;

    /** By then, the managers of either policy have taken charge of the services. */
    private static final int SETTLED_MILLIS = 45_000;

    private RandomHaClusterScenario() {}

    /** Generates the scenario of a seed: the cluster, its services, and one or two bursts. Four of five seeds have guards. */
    public static Scenario of(long seed) {
        return Math.floorMod(seed, 5) == 0 ? withoutGuards(seed) : withGuards(seed, false);
    }

    /** Generates a scenario in which the nodes have only locks. */
    public static Scenario withoutGuards(long seed) {
        RandomSource random = RandomSource.seeded(seed);
        ScenarioSetup setup = cluster(seed, UNIT, random);
        RandomHaScenario drawn =
                new RandomHaScenario(setup.nodes() == 2 ? setup.withQuorum("two_node: 1") : setup, false, false);
        drawn.atMillis = 10_000 + random.nextInt(60_000);
        return withBursts(drawn, RandomHaScenario.TAKEOVER_MILLIS, random);
    }

    /** Generates a scenario for a {@link DifferentialRun}, with only guests, guards on all nodes, and no failover time. */
    public static Scenario withDefaults(long seed) {
        return withGuards(seed, true);
    }

    private static Scenario withGuards(long seed, boolean keepsDefaults) {
        RandomSource random = RandomSource.seeded(keepsDefaults ? ~seed : seed);
        ScenarioSetup setup = RandomLeaseActions.addGuards(
                cluster(seed, keepsDefaults ? "vm:103" : UNIT, random), random, keepsDefaults);
        boolean isHasty = !keepsDefaults && random.nextInt(2) == 0;
        RandomHaScenario drawn = new RandomHaScenario(setup, keepsDefaults, isHasty);
        requireNonNull(drawn.leaseActions).addConditions(isHasty);
        drawn.atMillis = keepsDefaults ? SETTLED_MILLIS + random.nextInt(10_000) : 10_000 + random.nextInt(45_000);
        return withBursts(drawn, isHasty ? HASTY_TAKEOVER_MILLIS : PATIENT_TAKEOVER_MILLIS, random);
    }

    private static Scenario withBursts(RandomHaScenario drawn, int takeoverMillis, RandomSource shape) {
        refuseMigrations(drawn);
        boolean hasEpisode = shape.nextInt(4) == 0 || !drawn.setup.nodeLists().isEmpty();
        if (hasEpisode) {
            drawn.atMillis = Math.max(drawn.atMillis, SETTLED_MILLIS);
            drawn.atMillis += new RandomHaEpisodes(drawn.setup, drawn.random, drawn::addAfter, takeoverMillis)
                    .add(drawn.oneOf(drawn.services));
        } else {
            drawn.addBurst();
        }
        if (shape.nextInt(2) == 0) {
            drawn.atMillis += hasEpisode ? 0 : shape.nextInt(takeoverMillis);
            drawn.addBurst();
        }
        if (drawn.services.stream().anyMatch(service -> service.id().equals(UNIT))) {
            observeReplicas(drawn, (int) drawn.atMillis + takeoverMillis);
        }
        return drawn.endAt(drawn.atMillis + takeoverMillis, shape.nextInt(3) == 0);
    }

    /** Makes the second guest unmovable in a third of the runs. It draws from a source of its own, which leaves the other faults alone. */
    private static void refuseMigrations(RandomHaScenario drawn) {
        if (RandomSource.seeded(drawn.setup.seed() ^ 0x6d76L).nextInt(3) == 0) {
            drawn.addAfter(
                    0, new HaScenarioActions.OnService(drawn.services.get(1).id(), ServiceVerb.UNMOVABLE));
        }
    }

    /** In two of three runs, the replicas of the guests become overdue and fresh again at any time. This has a source of its own too. */
    private static void observeReplicas(RandomHaScenario drawn, int endMillis) {
        RandomSource random = RandomSource.seeded(drawn.setup.seed() ^ 0x7265L);
        for (int left = 3 * random.nextInt(3); left > 0; left--) {
            int chance = random.nextInt(4);
            List<Integer> overdue = IntStream.rangeClosed(1, drawn.setup.nodes())
                    .filter(_ -> random.nextInt(2) < chance)
                    .boxed()
                    .toList();
            drawn.addAfter(
                    random.nextInt(random.nextInt(2) == 0 ? SETTLED_MILLIS : endMillis) - (int) drawn.atMillis,
                    new HaScenarioActions.Replicas(
                            drawn.services.get(random.nextInt(2)).id(), overdue));
        }
    }

    private static ScenarioSetup cluster(long seed, String thirdService, RandomSource random) {
        int kind = random.nextInt(20);
        int nodes = kind < 3 ? 2 : kind < 18 ? 3 : kind - 14;
        List<HaSetup.Shutdown> policies = List.of(HaSetup.Shutdown.values());
        String second = thirdService.equals(UNIT) && Math.floorMod(seed, 4) == 1 ? "ct:102" : "vm:102";
        HaSetup ha = HaSetup.DEFAULT
                .withLeases(null)
                .withShutdown(policies.get(random.nextInt(policies.size())))
                .with(new HaSetup.Service("vm:101", 1 + random.nextInt(nodes), true))
                .with(new HaSetup.Service(second, 1 + random.nextInt(nodes), random.nextInt(2) == 0))
                .with(new HaSetup.Service(thirdService, 1 + random.nextInt(nodes), random.nextInt(3) > 0));
        ha = random.nextInt(5) == 0 ? ha.withWallClockLocks() : ha;
        ScenarioSetup setup = ScenarioSetup.DEFAULT.withNodes(nodes);
        if (nodes > 2 && random.nextInt(30) == 0) {
            // One more machine waits to be added.
            List<Integer> listed = IntStream.rangeClosed(1, nodes).boxed().toList();
            setup = setup.withNodes(nodes + 1).withNodeList(listed, listed);
        }
        return setup.withTotem("config_version: 1")
                // By default the token makes 30 idle rounds after each write, which would be most of the run's cost.
                .withTotem("seqno_unchanged_const: 1")
                .withTraffic(TrafficProfile.NONE)
                .withHa(ha)
                .withSeed(seed);
    }
}
