package org.quorate.agent.alerts;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.quorate.agent.alerts.AlertLedger.OpenFinding;

/** Turns a series of examinations into alerts about new, escalated and cleared findings. */
final class FindingTracker {
    static final long RAISE_AFTER_MS = 15_000;
    static final long CLEAR_AFTER_MS = 60_000;
    static final int MAX_OPEN = 200;

    /** This also bounds the alerts of a finding whose wording keeps changing. */
    static final int MAX_VARIANTS = 16;

    /** A finding that flaps at about the rate of the examinations is missed by several in a row. */
    private static final long REMEMBER_MS = 600_000;

    /** Writes that wait for newer files. pmxcfs has decided that, and only an absent node or an operator can end it. */
    private static final String NEEDS_NO_CONFIRMATION = "QR-FS-012";

    private final String node;
    private final AlertLedger ledger;
    private final BiConsumer<String, Alert> queue;
    private final Map<String, Long> firstSeenMs = new HashMap<>();
    private Map<FindingKey, Long> absentSinceMs = Map.of();
    private boolean isUndecided;

    /** @param queue receives each alert with its subject */
    FindingTracker(String node, AlertLedger ledger, BiConsumer<String, Alert> queue) {
        this.node = node;
        this.ledger = ledger;
        this.queue = queue;
    }

    /** Returns whether a change waits for another examination to confirm it. */
    boolean isUndecided() {
        return isUndecided || !absentSinceMs.isEmpty();
    }

    /** Notes a gap in the examinations, in which a finding may have been present. */
    void interrupt() {
        absentSinceMs = Map.of();
    }

    /**
     * Takes the next examination.
     *
     * @param otherExaminers their findings are left to them. They exist where a connection works in one direction only.
     */
    void update(Examination exam, long nowMs, Set<String> otherExaminers) {
        isUndecided = false;
        firstSeenMs.values().removeIf(since -> nowMs - since > REMEMBER_MS);
        exam.findings().forEach(finding -> raiseIfDue(finding, exam, nowMs));

        Map<FindingKey, List<OpenFinding>> byKey = ledger.open().stream()
                .collect(Collectors.groupingBy(OpenFinding::key, LinkedHashMap::new, Collectors.toList()));
        Map<FindingKey, Long> absent = new HashMap<>();
        byKey.forEach((key, raised) -> {
            if (exam.has(key)) {
                raised.forEach(open -> ledger.keepOpen(new OpenFinding(key, open.alert(), exam.obstacles(key))));
            } else if (raised.stream()
                            .noneMatch(
                                    open -> otherExaminers.contains(open.alert().origin()))
                    && raised.stream().anyMatch(exam::provesGone)) {
                long since = absentSinceMs.getOrDefault(key, nowMs);
                if (nowMs - since >= CLEAR_AFTER_MS) {
                    clear(key, raised, exam.atMs());
                } else {
                    absent.put(key, since);
                }
            }
        });
        absentSinceMs = absent;
    }

    private void raiseIfDue(Examination.Sighting finding, Examination exam, long nowMs) {
        FindingKey key = finding.key();
        List<FindingKey> known = ledger.open().stream()
                .filter(open -> !finding.isFailure() || open.alert().severity().equals(Alert.FAILURE))
                .map(OpenFinding::key)
                .toList();
        long variants = known.stream()
                .filter(other -> other.group().equals(key.group()))
                .count();
        if (known.contains(key) || variants >= MAX_VARIANTS || known.size() >= MAX_OPEN) {
            return;
        }
        String severity = switch (finding.severity()) {
            case FAILURE -> Alert.FAILURE;
            case WARNING -> Alert.WARNING;
            case NOTE -> Alert.NOTE;
        };
        // The first of a group is confirmed by any variant, so that no change of wording can keep it from being raised.
        String candidate = key.group() + ' ' + severity + (variants == 0 ? "" : key.variant());
        if (nowMs - firstSeenMs.computeIfAbsent(candidate, _ -> nowMs) < RAISE_AFTER_MS
                && !key.code().equals(NEEDS_NO_CONFIRMATION)) {
            isUndecided = true;
            return;
        }
        firstSeenMs.remove(candidate);
        Alert alert = new Alert(
                Alert.idOf(node + key + severity + exam.atMs()),
                Alert.FINDING,
                severity,
                exam.atMs(),
                node,
                key.code(),
                finding.nodeName(),
                finding.headline(),
                finding.details(),
                List.of());
        ledger.keepOpen(new OpenFinding(key, alert, exam.obstacles(key)));
        queue.accept(key.group(), alert);
    }

    private void clear(FindingKey key, List<OpenFinding> raised, long atMs) {
        List<String> ids = raised.stream().map(open -> open.alert().id()).toList();
        ids.forEach(ledger::close);
        Alert first = raised.getFirst().alert();
        queue.accept(
                key.group(),
                new Alert(
                        Alert.idOf(Alert.CLEARED + ids),
                        Alert.CLEARED,
                        Alert.NOTE,
                        atMs,
                        node,
                        key.code(),
                        first.node(),
                        first.summary(),
                        List.of("The doctor no longer finds this problem."),
                        ids));
    }
}
