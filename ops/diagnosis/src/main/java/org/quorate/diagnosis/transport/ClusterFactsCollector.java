package org.quorate.diagnosis.transport;

import java.time.Duration;
import org.quorate.diagnosis.fact.ClusterFacts;

/** Collects the facts of a cluster. An instance can be used repeatedly, by one thread at a time. */
public interface ClusterFactsCollector {
    /**
     * Queries all nodes and returns within the budget. This takes 1 s in a healthy cluster. With a budget below 3 s,
     * many facts may remain unknown.
     */
    ClusterFacts take(Duration budget);

    /** Collects the facts within that time, and returns the report about them. */
    default RenderedReport report(Duration length, ReportRequest request, RenderedReport.Renderer renderer) {
        renderer.prepare();
        return renderer.render(take(length), request);
    }
}
