package org.quorate.agent.dashboard;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.Patience;
import org.quorate.diagnosis.transport.ClusterFactsCollector;

/**
 * Shares one collection of facts among all viewers. It has no thread of its own: the first viewer that needs an update
 * collects it, so nothing is collected while nobody is watching.
 */
final class DashboardUpdateFeed {
    private static final Duration BUDGET = Duration.ofSeconds(4);
    private static final Patience PATIENCE = Patience.silent(Duration.ofMinutes(1));
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /**
     * One update of the page.
     *
     * @param json one line with a {@link DashboardViewModel}, or with an object that has the member {@code failure}
     */
    record Update(long number, long madeNanos, byte[] json) {}

    private final ClusterFactsCollector clusterFactsCollector;
    private final Function<ClusterFacts, DashboardViewModel> view;
    private final Duration pause;
    /** The lock is fair, so that every viewer gets an update before the fastest one starts the next. */
    private final Lock turn = new ReentrantLock(true);

    private volatile @Nullable Update latest;

    /**
     * Creates a feed.
     *
     * @param pause the time between two collections
     */
    DashboardUpdateFeed(
            ClusterFactsCollector collector, Function<ClusterFacts, DashboardViewModel> view, Duration pause) {
        this.view = view;
        this.clusterFactsCollector = collector;
        this.pause = pause;
    }

    /** Waits for an update that is newer than {@code seen}, which is 0 for a new viewer. */
    Update after(long seen) throws IOException, InterruptedException {
        Update ready = unseen(seen);
        if (ready != null) {
            return ready;
        }
        turn.lockInterruptibly();
        try {
            ready = unseen(seen);
            return ready != null ? ready : next();
        } finally {
            turn.unlock();
        }
    }

    private @Nullable Update unseen(long seen) {
        Update last = latest;
        return last != null
                        && last.number > seen
                        && System.nanoTime() - last.madeNanos
                                < pause.plus(BUDGET).toNanos()
                ? last
                : null;
    }

    private Update next() throws IOException, InterruptedException {
        Update last = latest;
        if (last != null) {
            Thread.sleep(pause.minusNanos(System.nanoTime() - last.madeNanos));
        }
        Object content;
        try {
            content = view.apply(clusterFactsCollector.take(BUDGET, PATIENCE));
        } catch (RuntimeException e) {
            content = Map.of("failure", "collecting the cluster state failed: " + e);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("the viewer has left, and its collection is incomplete");
        }
        Update made =
                new Update(last == null ? 1 : last.number + 1, System.nanoTime(), MAPPER.writeValueAsBytes(content));
        latest = made;
        return made;
    }
}
