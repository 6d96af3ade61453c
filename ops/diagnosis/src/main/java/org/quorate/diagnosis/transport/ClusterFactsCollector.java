package org.quorate.diagnosis.transport;

import java.time.Duration;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.Patience;

/** Collects the facts of a cluster. An instance can be used repeatedly, by one thread at a time. */
public interface ClusterFactsCollector {
    /**
     * Queries all nodes and returns within the budget. This takes 1 s in a healthy cluster. With a budget below 3 s,
     * many facts may remain unknown. The budget is stretched while a machine is overloaded.
     */
    ClusterFacts take(Duration budget);

    /** Does the same with another patience than {@link Patience#DEFAULT}. A collector that never waits ignores it. */
    default ClusterFacts take(Duration budget, Patience patience) {
        return take(budget);
    }

    /** Collects the facts, and returns the report about them. */
    default RenderedReport report(
            Duration budget, Patience patience, ReportRequest request, RenderedReport.Renderer renderer) {
        renderer.prepare();
        return renderer.render(take(budget, patience), request);
    }

    /** A collector that waits for machines. */
    @FunctionalInterface
    interface Waiting extends ClusterFactsCollector {
        @Override
        default ClusterFacts take(Duration budget) {
            return take(budget, Patience.DEFAULT);
        }

        @Override
        ClusterFacts take(Duration budget, Patience patience);
    }
}
