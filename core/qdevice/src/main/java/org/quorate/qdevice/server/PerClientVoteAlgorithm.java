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
        if (!results.containsKey(client)
                && inOtherRings(client).anyMatch(other -> results.get(other) == QnetdVote.ACK)) {
            return QnetdVote.NACK;
        }
        Set<Integer> members = client.report.members();
        Predicate<QnetdClientState> hasComeOver = other -> members.contains(other.nodeId)
                && Long.compareUnsigned(
                                other.report.ring().seq(), client.report.ring().seq())
                        < 0;
        Predicate<QnetdClientState> isLeftBehind =
                other -> other.report.members().contains(client.nodeId)
                        && Long.compareUnsigned(
                                        other.report.ring().seq(),
                                        client.report.ring().seq())
                                < 0;
        boolean isTaken = inOtherRings(client)
                .filter(QnetdClientState::holdsVote)
                .anyMatch(hasComeOver.or(isLeftBehind).negate());
        QnetdVote vote = QnetdVote.of(wins && !isTaken);
        if (overruled.remove(client) && vote == QnetdVote.ACK) {
            // The NACK tells the client that the vote was elsewhere, so that it waits for the vote to expire there.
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
