package org.quorate.qdevice.server;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdVote;
import org.quorate.qdevice.wire.TieBreaker;

/**
 * Implements the algorithm {@code lms}, which gives the vote to the best partition that can reach qnetd, however small
 * it is (spec 80 §6.4).
 */
final class LmsAlgorithm extends PerClientVoteAlgorithm {
    private final Timers timers;

    /** The retry timers of the clients that were told to wait. */
    private final Map<QnetdClientState, Timer> retries = new HashMap<>();

    LmsAlgorithm(TieBreaker tieBreaker, Timers timers) {
        super(QnetAlgorithmType.LMS, tieBreaker);
        this.timers = timers;
    }

    @Override
    QnetdVote answer(QnetdClientState client, RequestKind requestKind, ReportedNodeState before) {
        return requestKind == RequestKind.CONFIGURATION || requestKind == RequestKind.HEURISTICS
                ? QnetdVote.NO_CHANGE
                : decide(client, before.members());
    }

    private QnetdVote decide(QnetdClientState client, Set<Integer> fellows) {
        // The members of a new ring report it one at a time. Three nodes lose a fourth, and the first to report would
        // count as a partition of one against those that still report the old ring, and be refused. It waits for the
        // others. Their reports are answered only to them, so a timer decides again for this client.
        if (client.report.ring().seq() == 0
                || inOtherRings(client)
                        .anyMatch(other -> fellows.contains(other.nodeId)
                                || other.report.members().contains(client.nodeId))) {
            Timer retry = retries.computeIfAbsent(client, _ -> timers.create("lms", () -> retry(client)));
            if (!retry.isArmed()) {
                retry.start(client.heartbeatMillis * 1_000_000 / 4);
            }
            return QnetdVote.WAIT_FOR_REPLY;
        }
        return conclude(client, wins(client));
    }

    private void retry(QnetdClientState client) {
        QnetdVote vote = decide(client, client.report.members());
        if (vote.isDecision()) {
            client.sendVoteInfo(vote);
        }
    }

    /**
     * Returns whether the client's ring is the best one: by heuristics, so that a side that has lost its uplink does
     * not win by its size, then by its number of clients, and then by the tie breaker. Only connected clients are
     * compared, so the last node that reaches qnetd wins even if the tie breaker node is dead. As in corosync-qnetd, a
     * tie breaker that is named by its ID wins only for itself, and not for its ring.
     */
    private boolean wins(QnetdClientState client) {
        Collection<List<QnetdClientState>> rings = clients.values().stream()
                .collect(Collectors.groupingBy(each -> each.report.ring()))
                .values();
        List<ToIntFunction<List<QnetdClientState>>> measures = List.of(
                ring -> ring.stream()
                        .mapToInt(each -> each.report.heuristics().score())
                        .sum(),
                List::size);
        for (ToIntFunction<List<QnetdClientState>> measure : measures) {
            int most = rings.stream().mapToInt(measure).max().orElseThrow();
            List<List<QnetdClientState>> best = rings.stream()
                    .filter(ring -> measure.applyAsInt(ring) == most)
                    .toList();
            if (best.size() == 1) {
                return best.getFirst().contains(client);
            }
        }
        QnetdClientState preferred = clients.get(tieBreaker.preferred(clients.keySet()));
        return preferred != null
                && (tieBreaker.isNamed()
                        ? preferred.equals(client)
                        : preferred.report.ring().equals(client.report.ring()));
    }

    @Override
    void onGone(QnetdClientState client) {
        super.onGone(client);
        Optional.ofNullable(retries.remove(client)).ifPresent(Timer::cancel);
    }
}
