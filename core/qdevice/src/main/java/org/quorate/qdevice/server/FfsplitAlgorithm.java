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
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.QnetdVote;
import org.quorate.qdevice.wire.TieBreaker;

/**
 * Implements the algorithm {@code ffsplit}, which gives the vote to a majority of the nodes, or to the better of two
 * equal partitions (spec 80 §6.3).
 */
final class FfsplitAlgorithm extends QnetdVoteAlgorithm {
    /** A partition as one of its nodes sees it. */
    private record Candidate(
            Set<Integer> members,
            boolean isMajority,
            int score,
            int connected,
            boolean isActive,
            boolean isPreferred) {}

    /**
     * The order of preference. Of two halves, the one that has lost its uplink or storage fails its heuristics, and
     * would be of no use with the vote. Next comes the half in which more nodes reach qnetd, because only those can
     * cast it. Then the half that has the vote keeps it: otherwise the tie breaker node would stop the services on its
     * peer merely by booting behind a partition.
     */
    private static final Comparator<Candidate> RANK = Comparator.comparing(Candidate::isMajority)
            .thenComparingInt(Candidate::score)
            .thenComparingInt(Candidate::connected)
            .thenComparing(Candidate::isActive)
            .thenComparing(Candidate::isPreferred);

    private record View(RingId ring, Set<Integer> members) {}

    /**
     * The clients that have been sent a NACK and have not confirmed it. No client gets an ACK until all have confirmed.
     * If A's NACK is delayed and B's ACK is not, both would cast the vote in between.
     */
    private final Set<QnetdClientState> yielding = new HashSet<>();

    private Set<Integer> winners = Set.of();

    FfsplitAlgorithm(TieBreaker tieBreaker) {
        super(QnetAlgorithmType.FFSPLIT, tieBreaker);
    }

    @Override
    void check(QnetdClientState client, RequestKind requestKind, ReportedNodeState report)
            throws QnetdRequestException {
        QnetdRequestException.unless(
                requestKind != RequestKind.QUESTION,
                QnetdErrorCode.UNSUPPORTED_BY_ALGORITHM,
                "ffsplit: This algorithm does not support ask for vote messages");
        QnetdRequestException.unless(
                requestKind != RequestKind.CONFIGURATION || report.everybody().contains(client.nodeId),
                QnetdErrorCode.INVALID_CONFIG_LIST,
                "ffsplit: Received config node list without its sender");
        QnetdRequestException.unless(
                requestKind != RequestKind.MEMBERSHIP || report.members().contains(client.nodeId),
                QnetdErrorCode.INVALID_MEMBERSHIP_LIST,
                "ffsplit: Received membership node list without its sender");
    }

    @Override
    QnetdVote answer(QnetdClientState client, RequestKind requestKind, ReportedNodeState before) {
        if (requestKind == RequestKind.QUORUM) {
            return QnetdVote.NO_CHANGE;
        }
        if (client.report.configured().isEmpty() || client.report.membership().isEmpty()) {
            return QnetdVote.ASK_LATER;
        }
        return decide(client, before.heuristics());
    }

    @Override
    void onGone(QnetdClientState client) {
        // A has won a split, and then crashes. B's ring does not change, so B reports nothing, and would never get the
        // vote.
        decide(client, client.report.heuristics());
    }

    @Override
    void onConfirmed(QnetdClientState client) {
        if (yielding.remove(client)) {
            grantIfFree();
        }
    }

    /**
     * Decides again. As in corosync-qnetd, the other clients of its partition still count the triggering client with
     * its previous heuristics.
     */
    private QnetdVote decide(QnetdClientState cause, HeuristicsResult before) {
        // A has yet to confirm a NACK when the ring changes again. Its late confirmation must not send ACKs to the
        // earlier winners, who may be in different partitions by now.
        yielding.clear();
        if (!isStable()) {
            return QnetdVote.WAIT_FOR_REPLY;
        }
        Map<Integer, HeuristicsResult> counted = new HashMap<>();
        clients.forEach((id, client) -> counted.put(id, client.report.heuristics()));
        counted.put(cause.nodeId, before);
        winners = clients.values().stream()
                .flatMap(client -> candidate(client, counted).stream())
                .reduce((best, next) -> RANK.compare(next, best) > 0 ? next : best)
                .map(Candidate::members)
                .orElse(Set.of());
        for (QnetdClientState client : clients.values()) {
            if (!winners.contains(client.nodeId)) {
                yielding.add(client);
                client.sendVoteInfo(QnetdVote.NACK);
            }
        }
        grantIfFree();
        return QnetdVote.NO_CHANGE;
    }

    private void grantIfFree() {
        if (yielding.isEmpty()) {
            clients.values().stream()
                    .filter(client -> winners.contains(client.nodeId))
                    .forEach(client -> client.sendVoteInfo(QnetdVote.ACK));
        }
    }

    /**
     * Returns whether the reports fit together. After a split, A reports that it is alone while B's last report still
     * has both nodes. That old report is a majority, so a decision now would give both nodes the vote. The configured
     * nodes must agree too: to a node that has missed a join, a minority can look like a half.
     */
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

    private Optional<Candidate> candidate(QnetdClientState client, Map<Integer, HeuristicsResult> counted) {
        Set<Integer> members = client.report.members();
        Set<Integer> configured = client.report.everybody();
        // Four nodes split into three partitions. A single node cannot reach quorum with one more vote, so it must not
        // take the vote from the pair, however good its heuristics are.
        if (configured.isEmpty() || 2 * members.size() < configured.size()) {
            return Optional.empty();
        }
        List<HeuristicsResult> connected = members.stream()
                .map(id -> id == client.nodeId ? client.report.heuristics() : counted.get(id))
                .filter(Objects::nonNull)
                .toList();
        return Optional.of(new Candidate(
                members,
                2 * members.size() > configured.size(),
                connected.stream().mapToInt(HeuristicsResult::score).sum(),
                connected.size(),
                keepsActive() && winners.contains(client.nodeId),
                members.contains(tieBreaker.preferred(configured))));
    }
}
