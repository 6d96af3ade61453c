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
 * An algorithm that answers each client by itself and takes no vote back. With the original two partitions can thus have the vote. Here the one
 * that has it keeps it (docs/operating/differences.md 31).
 */
abstract class OneByOneArbiter extends Arbiter {
    /** What the rules gave each client last. One that is missing is a newcomer. */
    final Map<Client, Vote> results = new HashMap<>();

    /** Who has heard ACK last, though a partition without it has got the vote since. */
    private final Set<Client> overruled = new HashSet<>();

    OneByOneArbiter(Algorithm algorithm, TieBreaker tieBreaker) {
        super(algorithm, tieBreaker);
    }

    final Stream<Client> inOtherRings(Client client) {
        return clients.values().stream().filter(other -> !other.report.ring().equals(client.report.ring()));
    }

    /** @param wins by the algorithm's own rules */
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
            // so it knows that the vote was elsewhere, and lets it run out there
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
