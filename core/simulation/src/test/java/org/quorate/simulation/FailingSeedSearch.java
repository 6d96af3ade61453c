package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.base.RandomSource;
import org.quorate.simulation.ha.CoroutineThreads;
import org.quorate.simulation.scenario.DifferentialRun;
import org.quorate.simulation.scenario.FaultProfile;
import org.quorate.simulation.scenario.RandomClusterScenario;
import org.quorate.simulation.scenario.RandomHaClusterScenario;
import org.quorate.simulation.scenario.RandomQdeviceScenario;
import org.quorate.simulation.scenario.RandomRestartScenario;
import org.quorate.simulation.scenario.RandomScenario;
import org.quorate.simulation.scenario.RandomSickNodeScenario;
import org.quorate.simulation.scenario.RandomWitnessScenario;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioShrinker;

/**
 * Runs one seed after another, optionally on several threads, because runs share nothing. A failing scenario is
 * minimized and printed as a script.
 */
final class FailingSeedSearch {
    private static final int FAULTS = 12;
    private static final long LONG_NANOS = Duration.ofMinutes(10).toNanos();
    private static final Duration SHRINKING = Duration.ofSeconds(60);
    private static final int MOST_FAILURES = 5;
    private static final int PROGRESS_EVERY = 500;
    private static final CoroutineThreads THREADS = new VirtualCoroutineThreads();

    private final long first;
    private final RunKind runKind;

    private final long limit;
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong virtualNanos = new AtomicLong();
    private final AtomicLong worstRecoveryNanos = new AtomicLong();
    private final AtomicLong runs = new AtomicLong();
    private final DifferentialTally comparisons = new DifferentialTally();
    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

    /** The kind and length of a run. */
    enum RunKind {
        /** Twelve faults, about a minute with the repair. */
        SHORT,
        /** Ten minutes of faults. */
        LONG,
        /** Twelve faults of a cluster and of its file systems or, for odd seeds, sick nodes and power losses. */
        FILES,
        /** Machines and file systems that stop and start in any order. */
        RESTARTS,
        /** A cluster with a QDevice, including faults of the QDevice and of its qnetd servers. */
        DEVICE,
        /** Two nodes with file systems and a witness, each of which is alone at times. */
        WITNESS,

        /** A cluster with the HA stack and three services, for about four minutes. */
        HA,
        /** The HA stack with its default settings, compared with Proxmox's policy. */
        DIFFERENTIAL
    }

    record Result(
            long first,
            long runs,
            Duration virtual,
            Duration took,
            Duration worstRecovery,
            String comparisons,
            List<String> failures) {
        String summary() {
            return String.format(
                            "seeds %d..%d: %d runs of %d s virtual time in %d s (%d times as fast), %d failed",
                            first,
                            first + runs - 1,
                            runs,
                            virtual.toSeconds(),
                            took.toSeconds(),
                            virtual.toMillis() / Math.max(1, took.toMillis()),
                            failures.size())
                    + (worstRecovery.isZero() ? "" : "; the slowest recovery took " + worstRecovery.toSeconds() + " s")
                    + comparisons;
        }
    }

    private FailingSeedSearch(long first, long limit, RunKind runKind) {
        this.first = first;
        this.limit = limit;
        this.runKind = runKind;
    }

    static Result ofSeeds(long first, long count, RunKind runKind, int threads) throws InterruptedException {
        return new FailingSeedSearch(first, count, runKind).search(threads);
    }

    static void assertSeedPasses(long seed, RunKind runKind) throws InterruptedException {
        assertThat(ofSeeds(seed, 1, runKind, 1).failures()).isEmpty();
    }

    /** Asserts that this many of the {@link RandomTestSeeds} pass, and prints which they were. */
    static void assertNewSeedsPass(int count, RunKind runKind) throws InterruptedException {
        long[] seeds = RandomTestSeeds.of(count).toArray();
        Result result = ofSeeds(seeds[0], seeds.length, runKind, 1);
        System.out.println(runKind + ", " + result.summary());
        assertThat(result.failures()).isEmpty();
    }

    static Scenario scenario(long seed, RunKind runKind) {
        Scenario drawn = RandomClusterScenario.withFaults(seed, FAULTS);
        return switch (runKind) {
            case SHORT -> drawn;
            case FILES ->
                seed % 2 == 0 ? RandomClusterScenario.withFiles(seed, FAULTS) : RandomSickNodeScenario.of(seed);
            case RESTARTS -> RandomRestartScenario.of(seed);
            case DEVICE -> RandomQdeviceScenario.of(seed);
            case WITNESS -> RandomWitnessScenario.of(seed);
            case HA -> RandomHaClusterScenario.of(seed);
            case DIFFERENTIAL -> RandomHaClusterScenario.withDefaults(seed);
            case LONG ->
                RandomScenario.of(
                        drawn.setup().withSeed(RandomSource.seeded(seed).nextLong()), FaultProfile.ALL, LONG_NANOS);
        };
    }

    private Result search(int threads) throws InterruptedException {
        long start = System.nanoTime();
        List<Thread> lanes = new ArrayList<>();
        // A virtual thread hands control to a simulated daemon several times faster than a platform thread.
        Thread.Builder builder =
                runKind == RunKind.HA || runKind == RunKind.DIFFERENTIAL ? Thread.ofVirtual() : Thread.ofPlatform();
        for (int i = 0; i < threads; i++) {
            lanes.add(builder.name("seeds-" + i).start(this::runSeeds));
        }
        for (Thread lane : lanes) {
            lane.join();
        }
        return new Result(
                first,
                runs.get(),
                Duration.ofNanos(virtualNanos.get()),
                Duration.ofNanos(System.nanoTime() - start),
                Duration.ofNanos(worstRecoveryNanos.get()),
                comparisons.summary(),
                List.copyOf(failures));
    }

    private void runSeeds() {
        while (failures.size() < MOST_FAILURES) {
            long index = taken.getAndIncrement();
            if (index >= limit) {
                return;
            }
            try {
                runSeed(first + index);
            } catch (RuntimeException | Error broken) {
                failures.add("seed " + (first + index) + ": the simulator crashed: " + broken);
            }
        }
    }

    private void runSeed(long seed) {
        Scenario scenario = scenario(seed, runKind);
        ScenarioRun run = new ScenarioRun(scenario, THREADS);
        try {
            if (runKind == RunKind.DIFFERENTIAL) {
                ScenarioRun reference = new ScenarioRun(DifferentialRun.underProxmox(scenario), THREADS);
                comparisons.add(scenario, new DifferentialRun(scenario, run, reference).run());
            } else {
                long ignored = run.run();
            }
        } catch (AssertionError violation) {
            report(seed, scenario, violation);
        }
        run.ha().ifPresent(ha -> worstRecoveryNanos.accumulateAndGet(ha.worstRecoveryNanos(), Math::max));
        virtualNanos.addAndGet(run.cluster().nowNanos());
        if (runs.incrementAndGet() % PROGRESS_EVERY == 0) {
            System.out.println(runs.get() + " runs, " + failures.size() + " failed");
        }
    }

    private void report(long seed, Scenario scenario, AssertionError violation) {
        long endNanos = System.nanoTime() + SHRINKING.toNanos();
        ScenarioShrinker.Result small =
                ScenarioShrinker.shrink(scenario, violation, () -> System.nanoTime() < endNanos, this::runAgain);
        String text = "seed " + seed + ": " + violation.getMessage() + "\nAfter " + small.runs()
                + " runs to make it smaller: " + small.failure().getMessage()
                + "\nTo run it again: quorate simulate " + (runKind == RunKind.DIFFERENTIAL ? "--differential " : "")
                + "--scenario FILE, where FILE is\n"
                + small.scenario().text();
        System.out.println(text);
        failures.add(text);
    }

    private void runAgain(Scenario scenario) {
        if (runKind == RunKind.DIFFERENTIAL) {
            DifferentialRun.compare(scenario, THREADS);
        } else {
            new ScenarioRun(scenario, THREADS).run();
        }
    }
}
