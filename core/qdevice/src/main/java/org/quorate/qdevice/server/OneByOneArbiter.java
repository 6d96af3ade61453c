package org.quorate.qdevice.server;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.Vote;

/**
 * The base of the algorithms that answer each client individually and never revoke a vote. With corosync-qnetd, two
 * partitions can therefore have the vote. Here the partition that has the vote keeps it (docs/operating/differences.md
 * 31).
 */
abstract class OneByOneArbiter extends Arbiter {
    /** The last result for each client. A client without an entry is new. */
    final Map<Client, Vote> results = new HashMap<>();

    /** The clients whose last vote was an ACK, although a partition without them has received the vote since. */
    private final Set<Client> overruled = new HashSet<>();

    OneByOneArbiter(Algorithm algorithm, TieBreaker tieBreaker) {
        super(algorithm, tieBreaker);
    }

    final Stream<Client> inOtherRings(Client client) {
        return clients.values().stream().filter(other -> !other.report.ring().equals(client.report.ring()));
    }

    /**
     * Returns the vote for a client.
     *
     * @param wins whether the client wins by the algorithm's own rules
     */
    final Vote conclude(Client client, boolean wins) {
        if (!results.containsKey(client) && inOtherRings(client).anyMatch(other -> results.get(other) == Vote.ACK)) {
            return Vote.NACK;
        }
        Set<Integer> members = client.report.members();
        Predicate<Client> hasComeOver = other -> members.contains(other.nodeId)
                && Long.compareUnsigned(
                                other.report.ring().seq(), client.report.ring().seq())
                        < 0;
        Predicate<Client> isLeftBehind = other -> other.report.members().contains(client.nodeId)
                && Long.compareUnsigned(
                                other.report.ring().seq(), client.report.ring().seq())
                        < 0;
        boolean isTaken = inOtherRings(client)
                .filter(Client::holdsVote)
                .anyMatch(hasComeOver.or(isLeftBehind).negate());
        Vote vote = Vote.of(wins && !isTaken);
        if (overruled.remove(client) && vote == Vote.ACK) {
            // The NACK tells the client that the vote was elsewhere, so that it waits for the vote to expire there.
            client.tell(Vote.NACK);
        }
        if (vote == Vote.ACK) {
            inOtherRings(client)
                    .filter(other -> other.lastDecision == Vote.ACK && !members.contains(other.nodeId))
                    .forEach(overruled::add);
        }
        results.put(client, vote);
        return vote;
    }

    @Override
    void onGone(Client client) {
        results.remove(client);
        overruled.remove(client);
    }
}
