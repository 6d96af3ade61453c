package org.quorate.agent.alerts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.HaFacts;

/** Turns the HA events of this node into alerts. */
final class EventTracker {
    private static final long MAX_AGE_MS = 24 * 3_600_000;

    /** The kind of the alert for each kind of event that causes one. */
    private static final Map<String, String> KINDS = Map.of(
            HaFacts.Event.SERVICE_RECOVERED, "failover",
            HaFacts.Event.SERVICE_GIVEN_UP, "service-failure",
            HaFacts.Event.SERVICE_FAILED, "service-failure",
            HaFacts.Event.LEASE_LOST, "isolation",
            HaFacts.Event.RESET, "reset",
            HaFacts.Event.UNEXPLAINED_STOP, "reset");

    private final String node;
    private final AlertLedger ledger;
    private final BiConsumer<String, Alert> queue;

    /** In a flood of events, the ledger can forget one that the log still has. */
    private Set<HaFacts.Event> previous = Set.of();

    private boolean hasRead;

    /** @param queue receives each alert with its subject */
    EventTracker(String node, AlertLedger ledger, BiConsumer<String, Alert> queue) {
        this.node = node;
        this.ledger = ledger;
        this.queue = queue;
    }

    /** Raises one alert for the new events of each kind, because a node may fail with hundreds of guests. */
    void update(List<HaFacts.Event> log, long notBeforeMs, long wallMs) {
        List<HaFacts.Event> relevant =
                log.stream().filter(event -> KINDS.containsKey(event.kind())).toList();
        if (!hasRead && !ledger.isClosed(node)) {
            // Times decide only when a node first takes part, because its clock can be wrong after a reset. The mark
            // comes first, so that the ledger forgets it before any of the events.
            ledger.close(node);
            relevant.stream()
                    .filter(event ->
                            event.atMs() < Math.max(notBeforeMs, wallMs - MAX_AGE_MS) || ledger.isClosed(idOf(event)))
                    .forEach(event -> ledger.close(idOf(event)));
        }
        hasRead = true;
        relevant.stream()
                .filter(event -> !previous.contains(event) && !ledger.isClosed(idOf(event)))
                .collect(Collectors.groupingBy(
                        event -> KINDS.get(event.kind()), LinkedHashMap::new, Collectors.toList()))
                .forEach(this::raise);
        previous = Set.copyOf(log);
    }

    private void raise(String kind, List<HaFacts.Event> events) {
        List<String> ids = events.stream().map(this::idOf).toList();
        ids.forEach(ledger::close);
        HaFacts.Event first = events.getFirst();
        String id = Alert.idOf(ids.toString());
        String summary = (first.service().isEmpty() ? node + ": " : "")
                + first.text()
                + (events.size() > 1 ? " (and " + (events.size() - 1) + " more)" : "");
        queue.accept(
                id,
                new Alert(
                        id,
                        kind,
                        Alert.WARNING,
                        first.atMs(),
                        node,
                        "",
                        first.node().isEmpty() ? node : first.node(),
                        summary,
                        events.stream().skip(1).map(HaFacts.Event::text).toList(),
                        List.of()));
    }

    private String idOf(HaFacts.Event event) {
        return Alert.idOf(node + ' ' + event.atMs() + ' ' + event.kind() + ' ' + event.text());
    }
}
