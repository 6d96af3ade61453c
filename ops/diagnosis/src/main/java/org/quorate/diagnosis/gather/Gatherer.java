package org.quorate.diagnosis.gather;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;

/** Collects the facts of one node. It is thread-safe, and concurrent callers share one result. */
public final class Gatherer {
    /** The time limit for collecting one node's facts, chosen so that the querying doctor gets the answer in time. */
    public static final Duration USUAL_BUDGET = Duration.ofMillis(2200);

    private static final Duration FRESH = Duration.ofSeconds(1);

    private final Site site;
    private final Sources sources = new Sources();
    private final DiskSource diskSource = new DiskSource();
    private @Nullable NodeFacts last;
    private Budget lastIsFresh = Budget.of(Duration.ZERO);

    public Gatherer(Site site) {
        this.site = site;
    }

    /** Returns the time since this process started. */
    public static long processAgeMs() {
        return ProgramSource.program("", ProcessHandle.current().pid())
                .map(Program::ageMs)
                .orElse(0L);
    }

    public Site site() {
        return site;
    }

    /** Collects the facts. A probe that does not finish within the budget is reported as unknown. */
    public NodeFacts gather(Duration budget) {
        return gather(budget, new ConfSource(site));
    }

    /** Does the same for a caller that also needs corosync.conf, so that the file is parsed once. */
    synchronized NodeFacts gather(Duration budget, ConfSource conf) {
        if (last == null || lastIsFresh.isOver()) {
            last = new NodeProbe(site, sources, diskSource, Budget.of(budget)).run(conf);
            lastIsFresh = Budget.of(FRESH);
        }
        return last;
    }
}
