package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.ProcessFacts;

/**
 * Collects the facts of one node. It is thread-safe, and concurrent callers share one run of the probes. The HA
 * preflight is added for each caller, because they differ in how recent it must be.
 */
public final class NodeFactsCollector {
    /** The time limit for collecting one node's facts, chosen so that the querying doctor gets the answer in time. */
    public static final Duration USUAL_BUDGET = Duration.ofMillis(2200);

    /** The time limit if the doctor has time to spare. A process that has just started, or a busy machine, needs it. */
    public static final Duration LONGEST_BUDGET = USUAL_BUDGET.plusSeconds(1);

    /** The time for which a result is reused. */
    public static final Duration FRESH = Duration.ofSeconds(1);

    /**
     * The time for which a scrape waits on an overloaded machine. Prometheus gives up after 10 s by default, and such a
     * machine needs several of them for the handshake and the response.
     */
    private static final Duration SCRAPE_LIMIT = Duration.ofSeconds(4);

    /** The time that is reserved for falling back to the previous preflight. */
    private static final int PREFLIGHT_MARGIN_MS = 100;

    /** The time for assembling the facts after the last probe. */
    private static final Duration ASSEMBLY = Duration.ofSeconds(1);

    /**
     * The time that each result grants the other probes on a busy machine. The run queue alone understates the delay if
     * all probes share the CPU share of one cgroup.
     */
    private static final Duration AFTER_PROGRESS = Duration.ofMillis(1500);

    /** Works as {@link PreflightProbe#inspect} does. */
    @FunctionalInterface
    interface PreflightSource {
        Optional<PreflightFacts> inspect(
                NodePaths nodePaths, HaFilesProbe.@Nullable Reading reading, boolean isRoutine, ProbeDeadline deadline)
                throws IOException;
    }

    private record Run(StagedProbeRunner runner, ProbeDeadline deadline, Future<NodeFacts> facts) {}

    private final NodePaths nodePaths;
    private final ProbeExecutor probeExecutor = new ProbeExecutor();
    private final DiskProbe diskProbe = new DiskProbe();
    private final ServiceProbe serviceProbe = new ServiceProbe();
    private final PreflightSource preflightSource;
    private @Nullable Run last;
    private volatile ProbeDeadline lastIsFresh = ProbeDeadline.fixed(Duration.ZERO);

    public NodeFactsCollector(NodePaths nodePaths) {
        this(nodePaths, new PreflightProbe(ProbeClock.SYSTEM)::inspect);
    }

    NodeFactsCollector(NodePaths nodePaths, PreflightSource preflightSource) {
        this.nodePaths = nodePaths;
        this.preflightSource = preflightSource;
    }

    /** Returns the time since this process started. */
    public static long processAgeMs() {
        return ProcessProbe.program("", ProcessHandle.current().pid())
                .map(ProcessFacts::ageMs)
                .orElse(0L);
    }

    /** Deletes the files of disk probes that were killed at their deadline. Otherwise the next probe does that. */
    public void removeProbeFiles() throws IOException {
        diskProbe.removeFiles(ProbeDeadline.of(LONGEST_BUDGET));
    }

    public NodePaths site() {
        return nodePaths;
    }

    /** Returns the number of probes that are under way or hang. */
    public long pendingProbes() {
        return probeExecutor.pending();
    }

    /**
     * Collects the facts. A probe that does not finish within the budget is reported as unknown. An overload stretches
     * the budget, up to {@link Patience#DEFAULT_LIMIT}.
     */
    public NodeFacts gather(Duration budget) {
        return gather(budget, Patience.DEFAULT_LIMIT, false);
    }

    /**
     * Does the same, but returns what is known so far at a limit in real time. The probes go on, so that an
     * impatient caller cannot spoil the result for others.
     *
     * @param isRoutine whether nobody has asked for the collection. It then writes to a healthy disk only once an hour,
     *     and accepts an older preflight.
     */
    public NodeFacts gather(Duration budget, Duration limit, boolean isRoutine) {
        return gather(budget, limit, isRoutine, new ConfigFileProbe(nodePaths));
    }

    /** Does the same for a caller that also needs corosync.conf, so that the file is parsed once. */
    public NodeFacts gather(Duration budget, Duration limit, boolean isRoutine, ConfigFileProbe conf) {
        Run run = joinOrStart(budget, isRoutine, conf);
        ProbeDeadline deadline = ProbeDeadline.of(budget, limit);
        Future<Optional<PreflightFacts>> preflight = ProbeDeadline.begin(
                NodeFacts.PREFLIGHT,
                () -> preflightSource.inspect(
                        nodePaths,
                        run.runner.awaitHaFiles().orElse(null),
                        isRoutine,
                        deadline.less(PREFLIGHT_MARGIN_MS)));
        NodeFacts facts = await(run, limit, () -> deadline.extendIfSlowed(AFTER_PROGRESS));
        try {
            return deadline.await(preflight).map(facts::withPreflight).orElse(facts);
        } catch (IOException failed) {
            return facts.haState().isPresent()
                    ? facts.withUnknownPreflight(String.valueOf(failed.getMessage()))
                    : facts;
        }
    }

    /** Collects the facts for a scrape. No metric needs the preflight, which would start many programs each time. */
    public NodeFacts gatherForMetrics() {
        return await(joinOrStart(USUAL_BUDGET, false, new ConfigFileProbe(nodePaths)), SCRAPE_LIMIT, () -> {});
    }

    private NodeFacts await(Run run, Duration limit, Runnable meanwhile) {
        try {
            return run.deadline.less(-ASSEMBLY.toMillis()).limitedTo(limit).await(run.facts, meanwhile);
        } catch (IOException failed) {
            String reason = String.valueOf(failed.getMessage());
            return reason.equals(NodeFacts.STARVED)
                    ? run.runner.soFar()
                    : NodeFacts.unknown(nodePaths.nodeName(), System.currentTimeMillis(), reason);
        }
    }

    private synchronized Run joinOrStart(Duration budget, boolean isRoutine, ConfigFileProbe conf) {
        if (last == null || (last.facts.isDone() && lastIsFresh.isOver())) {
            ProbeDeadline deadline = ProbeDeadline.of(budget);
            probeExecutor.onResult(() -> deadline.extendIfSlowed(AFTER_PROGRESS));
            StagedProbeRunner runner =
                    new StagedProbeRunner(nodePaths, probeExecutor, diskProbe, isRoutine, serviceProbe, deadline);
            last = new Run(runner, deadline, ProbeDeadline.begin("probes", () -> {
                NodeFacts facts = runner.run(conf);
                lastIsFresh = ProbeDeadline.fixed(FRESH);
                return facts;
            }));
        }
        return last;
    }
}
