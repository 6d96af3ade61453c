package org.quorate.agent.metrics;

import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeFacts;

/**
 * Counts each event in the node's event log once, so that the counters do not decrease when old events are dropped from
 * the log. Events from before the first scrape are skipped, because after a restart Prometheus would count them as new.
 */
final class EventLogCounters {
    /** The number of counted events that are remembered. Older ones are recognized by their time. */
    private static final int REMEMBERED = 2000;

    private static final Set<LoggedEvent.Kind> KINDS =
            EnumSet.of(LoggedEvent.Kind.RING, LoggedEvent.Kind.TOKEN_LATE, LoggedEvent.Kind.STALLED);
    private static final List<String> CAUSES =
            List.of("start", "join", "leave", "gone", "silent", "token-timeout", "failure", "other");

    /**
     * Identifies an event. The cause is left out, because it is derived from earlier log lines and may change when
     * those are dropped.
     */
    private record Identity(long atMs, LoggedEvent.Kind kind, String text) {}

    /**
     * The events that have been counted. The time of the last one would not be enough, because the clock may be set
     * back.
     */
    private final SequencedSet<Identity> counted = new LinkedHashSet<>();

    private final Map<String, Long> rings = new TreeMap<>();
    private long sinceMs = Long.MAX_VALUE;
    private boolean hasHistory;
    private long tokenWarnings;
    private long stalls;
    private long stalledMs;

    EventLogCounters() {
        CAUSES.forEach(cause -> rings.put(cause, 0L));
    }

    synchronized void add(NodeFacts node, ScrapeSamples samples) {
        if (sinceMs == Long.MAX_VALUE) {
            sinceMs = node.takenMs();
        }
        for (LoggedEvent event : node.events()) {
            if (KINDS.contains(event.kind())
                    && event.atMs() > sinceMs
                    && counted.add(new Identity(event.atMs(), event.kind(), event.text()))) {
                count(event);
            }
        }
        while (counted.size() > REMEMBERED) {
            sinceMs = Math.max(sinceMs, counted.removeFirst().atMs());
        }
        hasHistory |= !node.events().isEmpty();
        if (hasHistory) {
            rings.forEach(
                    (cause, count) -> samples.add(PrometheusMetric.QUORATE_MEMBERSHIP_CHANGES_TOTAL, count, cause));
            samples.add(PrometheusMetric.QUORATE_TOKEN_WARNINGS_TOTAL, tokenWarnings);
            samples.add(PrometheusMetric.QUORATE_ENGINE_STALLS_TOTAL, stalls);
            samples.addMillis(PrometheusMetric.QUORATE_ENGINE_STALLED_SECONDS_TOTAL, stalledMs);
        }
    }

    private void count(LoggedEvent event) {
        if (event.kind() == LoggedEvent.Kind.RING) {
            rings.merge(CAUSES.contains(event.cause()) ? event.cause() : "other", 1L, Long::sum);
        } else if (event.kind() == LoggedEvent.Kind.TOKEN_LATE) {
            tokenWarnings++;
        } else {
            stalls++;
            stalledMs += event.amount();
        }
    }
}
