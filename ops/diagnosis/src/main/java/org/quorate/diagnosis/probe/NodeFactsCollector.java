package org.quorate.diagnosis.probe;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.ProcessFacts;

/** Collects the facts of one node. It is thread-safe, and concurrent callers share one result. */
public final class NodeFactsCollector {
    /** The time limit for collecting one node's facts, chosen so that the querying doctor gets the answer in time. */
    public static final Duration USUAL_BUDGET = Duration.ofMillis(2200);

    /** The time limit if the doctor has time to spare. A process that has just started, or a busy machine, needs it. */
    public static final Duration LONGEST_BUDGET = USUAL_BUDGET.plusSeconds(1);

    /** The time for which a result is reused. */
    public static final Duration FRESH = Duration.ofSeconds(1);

    private final NodePaths nodePaths;
    private final ProbeExecutor probeExecutor = new ProbeExecutor();
    private final DiskProbe diskProbe = new DiskProbe();
    private final ServiceProbe serviceProbe = new ServiceProbe();
    private @Nullable NodeFacts last;
    private ProbeDeadline lastIsFresh = ProbeDeadline.of(Duration.ZERO);

    public NodeFactsCollector(NodePaths nodePaths) {
        this.nodePaths = nodePaths;
    }

    /** Returns the time since this process started. */
    public static long processAgeMs() {
        return ProcessProbe.program("", ProcessHandle.current().pid())
                .map(ProcessFacts::ageMs)
                .orElse(0L);
    }

    public NodePaths site() {
        return nodePaths;
    }

    /** Collects the facts. A probe that does not finish within the budget is reported as unknown. */
    public NodeFacts gather(Duration budget) {
        return gather(budget, new ConfigFileProbe(nodePaths));
    }

    /** Does the same for a caller that also needs corosync.conf, so that the file is parsed once. */
    public synchronized NodeFacts gather(Duration budget, ConfigFileProbe conf) {
        if (last == null || lastIsFresh.isOver()) {
            last = new StagedProbeRunner(nodePaths, probeExecutor, diskProbe, serviceProbe, ProbeDeadline.of(budget))
                    .run(conf);
            lastIsFresh = ProbeDeadline.of(FRESH);
        }
        return last;
    }
}
