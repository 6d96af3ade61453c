package org.quorate.agent.metrics;

import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.NodeFacts;

/**
 * Counts each event of the node's history once, so that nothing goes down when the history forgets. What is older than the first scrape
 * is left out: after a restart Prometheus would take it for new.
 */
final class EventCounters {
    /** Beyond so many, the oldest are told from new ones by their time. */
    private static final int REMEMBERED = 2000;

    private static final Set<Event.Kind> KINDS = EnumSet.of(Event.Kind.RING, Event.Kind.TOKEN_LATE, Event.Kind.STALLED);
    private static final List<String> CAUSES =
            List.of("start", "join", "leave", "gone", "silent", "token-timeout", "failure", "other");

    /** Without the cause, which is read from the lines before, and may change when those are forgotten. */
    private record Identity(long atMs, Event.Kind kind, String text) {}

    /** Not just the time of the last, for the clock may be set back. */
    private final SequencedSet<Identity> counted = new LinkedHashSet<>();

    private final Map<String, Long> rings = new TreeMap<>();
    private long sinceMs = Long.MAX_VALUE;
    private boolean hasHistory;
    private long tokenWarnings;
    private long stalls;
    private long stalledMs;

    EventCounters() {
        CAUSES.forEach(cause -> rings.put(cause, 0L));
    }

    synchronized void add(NodeFacts node, Samples samples) {
        if (sinceMs == Long.MAX_VALUE) {
            sinceMs = node.takenMs();
        }
        for (Event event : node.events()) {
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
            rings.forEach((cause, count) -> samples.add(Metric.QUORATE_MEMBERSHIP_CHANGES_TOTAL, count, cause));
            samples.add(Metric.QUORATE_TOKEN_WARNINGS_TOTAL, tokenWarnings);
            samples.add(Metric.QUORATE_ENGINE_STALLS_TOTAL, stalls);
            samples.addMillis(Metric.QUORATE_ENGINE_STALLED_SECONDS_TOTAL, stalledMs);
        }
    }

    private void count(Event event) {
        if (event.kind() == Event.Kind.RING) {
            rings.merge(CAUSES.contains(event.cause()) ? event.cause() : "other", 1L, Long::sum);
        } else if (event.kind() == Event.Kind.TOKEN_LATE) {
            tokenWarnings++;
        } else {
            stalls++;
            stalledMs += event.amount();
        }
    }
}
