package org.quorate.agent.alerts;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides when this node delivers which alert to one target. */
final class TargetSender {
    /** A peer whose round began before this node knew the target may still decide to deliver. */
    private static final long FIRST_DELIVERY_MS = 15_000;

    private static final long FIRST_RETRY_MS = 10_000;
    private static final long LONGEST_RETRY_MS = 60_000;
    private static final long FAILING_AFTER_MS = 60_000;

    private final String node;
    private final AlertTarget target;
    private final AlertLedger ledger;

    /** How often each waiting alert has failed here since the last success. */
    private final Map<String, Integer> attempts = new HashMap<>();

    private long rank;
    private long highestRank;
    private boolean isBusy;
    private String error = "";
    private long failingSinceMs;
    private long retryAtMs;

    TargetSender(String node, AlertTarget target, AlertLedger ledger, long nowMs) {
        this.node = node;
        this.target = target;
        this.ledger = ledger;
        this.retryAtMs = nowMs + FIRST_DELIVERY_MS;
    }

    AlertStatus.Target status() {
        return new AlertStatus.Target(
                target.name(),
                target.addedMs(),
                rank,
                isBusy,
                ledger.waitingFor(target).size(),
                error);
    }

    /**
     * Returns the alert that this node must deliver now, if there is one. {@link #finish} must follow.
     *
     * @param shared the ids of the alerts that the peers have, so that they can take over after a crash
     */
    Optional<Alert> begin(Collection<AlertStatus> peers, Set<String> shared, long nowMs) {
        List<AlertLedger.Entry> waiting = ledger.waitingFor(target);
        attempts.keySet()
                .retainAll(waiting.stream().map(entry -> entry.alert().id()).toList());
        boolean mustWait = isBusy || nowMs < retryAtMs;
        for (AlertStatus peer : peers) {
            AlertStatus.Target other = peer.of(target).orElse(null);
            if (other != null) {
                highestRank = Math.max(highestRank, other.rank());
                mustWait |= other.isBusy()
                        || other.rank() < rank
                        || (other.rank() == rank && peer.node().compareTo(node) < 0);
            }
        }
        if (mustWait) {
            return Optional.empty();
        }
        Map<String, Alert> firstOfSubject = new LinkedHashMap<>();
        waiting.forEach(entry -> firstOfSubject.putIfAbsent(entry.subject(), entry.alert()));
        // An alert that the target rejects must not hold up all later ones.
        Optional<Alert> next = firstOfSubject.values().stream()
                .filter(alert -> shared.contains(alert.id()))
                .min(Comparator.comparingInt(alert -> attempts.getOrDefault(alert.id(), 0)));
        isBusy = next.isPresent();
        return next;
    }

    /** @param failure empty after a success */
    void finish(Alert alert, String failure, long nowMs) {
        isBusy = false;
        error = failure;
        if (failure.isEmpty()) {
            ledger.markDelivered(alert.id(), target);
            attempts.clear();
            return;
        }
        if (attempts.isEmpty()) {
            failingSinceMs = nowMs;
        }
        attempts.merge(alert.id(), 1, Integer::sum);
        rank = ++highestRank;
        retryAtMs = nowMs + Math.clamp(nowMs - failingSinceMs, FIRST_RETRY_MS, LONGEST_RETRY_MS);
    }

    /** Describes a failure for which no other node has made up either. */
    Optional<String> problem(long nowMs) {
        return attempts.isEmpty() || nowMs - failingSinceMs < FAILING_AFTER_MS
                ? Optional.empty()
                : Optional.of("the target '" + target + "' fails: " + error);
    }
}
