package org.quorate.qdevice.server;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.quorate.base.RingId;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.ReplyError;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.Vote;

/**
 * Implements the algorithm {@code ffsplit}, which gives the vote to a majority of the nodes, or to the better of two
 * equal partitions (spec 80 §6.3).
 */
final class FiftyFiftySplit extends Arbiter {
    /** A partition as one of its nodes sees it. */
    private record Candidate(
            Set<Integer> members,
            boolean isMajority,
            int score,
            int connected,
            boolean isActive,
            boolean isPreferred) {}

    private static final Comparator<Candidate> RANK = Comparator.comparing(Candidate::isMajority)
            .thenComparingInt(Candidate::score)
            .thenComparingInt(Candidate::connected)
            .thenComparing(Candidate::isActive)
            .thenComparing(Candidate::isPreferred);

    private record View(RingId ring, Set<Integer> members) {}

    /**
     * The clients that have been sent a NACK and have not confirmed it. No client gets an ACK until all have confirmed.
     */
    private final Set<Client> yielding = new HashSet<>();

    private Set<Integer> winners = Set.of();

    FiftyFiftySplit(TieBreaker tieBreaker) {
        super(Algorithm.FFSPLIT, tieBreaker);
    }

    @Override
    void check(Client client, Occasion occasion, Report report) throws Rejection {
        Rejection.unless(
                occasion != Occasion.QUESTION,
                ReplyError.UNSUPPORTED_BY_ALGORITHM,
                "ffsplit: This algorithm does not support ask for vote messages");
        Rejection.unless(
                occasion != Occasion.CONFIGURATION || report.everybody().contains(client.nodeId),
                ReplyError.INVALID_CONFIG_LIST,
                "ffsplit: Received config node list without its sender");
        Rejection.unless(
                occasion != Occasion.MEMBERSHIP || report.members().contains(client.nodeId),
                ReplyError.INVALID_MEMBERSHIP_LIST,
                "ffsplit: Received membership node list without its sender");
    }

    @Override
    Vote answer(Client client, Occasion occasion, Report before) {
        if (occasion == Occasion.QUORUM) {
            return Vote.NO_CHANGE;
        }
        if (client.report.configured().isEmpty() || client.report.membership().isEmpty()) {
            return Vote.ASK_LATER;
        }
        return decide(client, before.heuristics());
    }

    @Override
    void onGone(Client client) {
        decide(client, client.report.heuristics());
    }

    @Override
    void onConfirmed(Client client) {
        if (yielding.remove(client)) {
            grantIfFree();
        }
    }

    /**
     * Decides again. As in corosync-qnetd, the other clients of its partition still count the triggering client with
     * its previous heuristics.
     */
    private Vote decide(Client cause, Heuristics before) {
        // An earlier decision was about other rings and must not be completed.
        yielding.clear();
        if (!isStable()) {
            return Vote.WAIT_FOR_REPLY;
        }
        Map<Integer, Heuristics> counted = new HashMap<>();
        clients.forEach((id, client) -> counted.put(id, client.report.heuristics()));
        counted.put(cause.nodeId, before);
        winners = clients.values().stream()
                .flatMap(client -> candidate(client, counted).stream())
                .reduce((best, next) -> RANK.compare(next, best) > 0 ? next : best)
                .map(Candidate::members)
                .orElse(Set.of());
        for (Client client : clients.values()) {
            if (!winners.contains(client.nodeId)) {
                yielding.add(client);
                client.tell(Vote.NACK);
            }
        }
        grantIfFree();
        return Vote.NO_CHANGE;
    }

    private void grantIfFree() {
        if (yielding.isEmpty()) {
            clients.values().stream()
                    .filter(client -> winners.contains(client.nodeId))
                    .forEach(client -> client.tell(Vote.ACK));
        }
    }

    private boolean isStable() {
        Map<Integer, View> views = new HashMap<>();
        clients.forEach((id, client) -> views.put(id, new View(client.report.ring(), client.report.members())));
        return clients.values().stream()
                                .map(client -> client.report.everybody())
                                .distinct()
                                .count()
                        == 1
                && views.values().stream()
                        .distinct()
                        .allMatch(view -> view.members.stream()
                                .allMatch(member ->
                                        views.getOrDefault(member, view).equals(view)));
    }

    private Optional<Candidate> candidate(Client client, Map<Integer, Heuristics> counted) {
        Set<Integer> members = client.report.members();
        Set<Integer> configured = client.report.everybody();
        if (configured.isEmpty() || 2 * members.size() < configured.size()) {
            return Optional.empty();
        }
        List<Heuristics> connected = members.stream()
                .map(id -> id == client.nodeId ? client.report.heuristics() : counted.get(id))
                .filter(Objects::nonNull)
                .toList();
        return Optional.of(new Candidate(
                members,
                2 * members.size() > configured.size(),
                connected.stream().mapToInt(Heuristics::score).sum(),
                connected.size(),
                keepsActive() && winners.contains(client.nodeId),
                members.contains(tieBreaker.preferred(configured))));
    }
}
