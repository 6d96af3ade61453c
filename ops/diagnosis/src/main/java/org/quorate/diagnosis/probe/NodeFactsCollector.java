package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.ProcessFacts;

/** Collects the facts of one node. It is thread-safe, and concurrent callers share one result. */
public final class NodeFactsCollector {
    /** The time limit for collecting one node's facts, chosen so that the querying doctor gets the answer in time. */
    public static final Duration USUAL_BUDGET = Duration.ofMillis(2200);

    /** The time limit if the doctor has time to spare. A process that has just started, or a busy machine, needs it. */
    public static final Duration LONGEST_BUDGET = USUAL_BUDGET.plusSeconds(1);

    /** The time for which a result is reused. */
    public static final Duration FRESH = Duration.ofSeconds(1);

    /** The time for which a scrape waits on an overloaded machine. Prometheus gives up after 10 s by default. */
    public static final Duration SCRAPE_LIMIT = Duration.ofSeconds(7);

    /** The time for assembling the facts after the last probe. */
    private static final Duration ASSEMBLY = Duration.ofSeconds(1);

    /**
     * The time that each result grants the other probes on a busy machine. The run queue alone understates the delay if
     * all probes share the CPU share of one cgroup.
     */
    private static final Duration AFTER_PROGRESS = Duration.ofMillis(1500);

    private record Run(StagedProbeRunner runner, ProbeDeadline deadline, Future<NodeFacts> facts) {}

    private final NodePaths nodePaths;
    private final ProbeExecutor probeExecutor = new ProbeExecutor();
    private final DiskProbe diskProbe = new DiskProbe();
    private final ServiceProbe serviceProbe = new ServiceProbe();
    private final PreflightProbe preflightProbe = new PreflightProbe(ProbeClock.SYSTEM);
    private @Nullable Run last;
    private volatile ProbeDeadline lastIsFresh = ProbeDeadline.fixed(Duration.ZERO);

    public NodeFactsCollector(NodePaths nodePaths) {
        this.nodePaths = nodePaths;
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
        return gather(budget, Patience.DEFAULT_LIMIT);
    }

    /**
     * Does the same, but returns what is known so far at a limit in real time. The probes go on, so that an
     * impatient caller cannot spoil the result for others.
     */
    public NodeFacts gather(Duration budget, Duration limit) {
        return gather(budget, limit, false);
    }

    /** Does the same. A routine collection, which nobody has asked for, writes to a healthy disk only once an hour. */
    public NodeFacts gather(Duration budget, Duration limit, boolean isRoutine) {
        return gather(budget, limit, isRoutine, new ConfigFileProbe(nodePaths));
    }

    /** Does the same for a caller that also needs corosync.conf, so that the file is parsed once. */
    public NodeFacts gather(Duration budget, Duration limit, boolean isRoutine, ConfigFileProbe conf) {
        Run run = joinOrStart(budget, isRoutine, conf);
        try {
            return run.deadline.less(-ASSEMBLY.toMillis()).limitedTo(limit).await(run.facts);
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
            StagedProbeRunner runner = new StagedProbeRunner(
                    nodePaths, probeExecutor, diskProbe, isRoutine, serviceProbe, preflightProbe, deadline);
            last = new Run(runner, deadline, ProbeDeadline.begin("probes", () -> {
                NodeFacts facts = runner.run(conf);
                lastIsFresh = ProbeDeadline.fixed(PreflightFacts.arePendingOn(facts) ? Duration.ZERO : FRESH);
                return facts;
            }));
        }
        return last;
    }
}
