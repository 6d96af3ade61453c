package org.quorate.qdevice.server;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdVote;
import org.quorate.qdevice.wire.TieBreaker;

/**
 * The base of the algorithms that answer each client individually and never revoke a vote. With corosync-qnetd, two
 * partitions can therefore have the vote. Here the partition that has the vote keeps it (docs/reference/differences.md
 * 31).
 */
abstract class PerClientVoteAlgorithm extends QnetdVoteAlgorithm {
    /** The last result for each client. A client without an entry is new. */
    final Map<QnetdClientState, QnetdVote> results = new HashMap<>();

    /** The clients whose last vote was an ACK, although a partition without them has received the vote since. */
    private final Set<QnetdClientState> overruled = new HashSet<>();

    PerClientVoteAlgorithm(QnetAlgorithmType algorithm, TieBreaker tieBreaker) {
        super(algorithm, tieBreaker);
    }

    final Stream<QnetdClientState> inOtherRings(QnetdClientState client) {
        return clients.values().stream().filter(other -> !other.report.ring().equals(client.report.ring()));
    }

    /**
     * Returns the vote for a client.
     *
     * @param wins whether the client wins by the algorithm's own rules
     */
    final QnetdVote conclude(QnetdClientState client, boolean wins) {
        // B runs alone with the vote, and A boots behind a partition. A may win by the tie breaker, but B's vote is
        // never revoked, so both would be quorate.
        if (!results.containsKey(client)
                && inOtherRings(client).anyMatch(other -> results.get(other) == QnetdVote.ACK)) {
            return QnetdVote.NACK;
        }
        Set<Integer> members = client.report.members();
        // B had the vote alone, and has merged with this client, but has not reported the new ring yet. It is no rival,
        // and must not cost the merged ring its vote.
        Predicate<QnetdClientState> hasComeOver = other -> members.contains(other.nodeId)
                && Long.compareUnsigned(
                                other.report.ring().seq(), client.report.ring().seq())
                        < 0;
        // B and this client had the vote together, and B has crashed. Until its connection times out, it shows an ACK
        // for a ring that has broken, which must not keep the vote from the survivor.
        Predicate<QnetdClientState> isLeftBehind =
                other -> other.report.members().contains(client.nodeId)
                        && Long.compareUnsigned(
                                        other.report.ring().seq(),
                                        client.report.ring().seq())
                                < 0;
        // A, B and C are all apart, and A has the vote. B and C merge, and win as the larger partition. A is not told,
        // so they must be refused for as long as it holds the vote.
        boolean isTaken = inOtherRings(client)
                .filter(QnetdClientState::holdsVote)
                .anyMatch(hasComeOver.or(isLeftBehind).negate());
        QnetdVote vote = QnetdVote.of(wins && !isTaken);
        // A and B had the vote together. After a split A gets it, and loses qnetd while it casts it. B reports its ring
        // only now, and wins. B has seen nothing but ACKs, so it would cast the vote at once, beside A. The NACK
        // restarts its handover.
        if (overruled.remove(client) && vote == QnetdVote.ACK) {
            client.sendVoteInfo(QnetdVote.NACK);
        }
        if (vote == QnetdVote.ACK) {
            inOtherRings(client)
                    .filter(other -> other.lastDecision == QnetdVote.ACK && !members.contains(other.nodeId))
                    .forEach(overruled::add);
        }
        results.put(client, vote);
        return vote;
    }

    @Override
    void onGone(QnetdClientState client) {
        results.remove(client);
        overruled.remove(client);
    }
}
