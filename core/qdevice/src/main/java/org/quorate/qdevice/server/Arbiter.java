package org.quorate.qdevice.server;

import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.Vote;

/**
 * Decides which nodes of one cluster get the vote (spec 80 §6.1). This base class is the algorithm {@code test}, which
 * gives the vote to every node; the other algorithms override it. When it is asked for a decision, the client's new
 * report has already been stored.
 */
class Arbiter {
    /** The kind of request that calls for a decision. */
    enum Occasion {
        CONFIGURATION,
        MEMBERSHIP,
        QUORUM,
        HEURISTICS,
        QUESTION
    }

    final Algorithm algorithm;
    final TieBreaker tieBreaker;

    /** The cluster's clients, by node ID. */
    final SortedMap<Integer, Client> clients = new TreeMap<>(Integer::compareUnsigned);

    Arbiter(Algorithm algorithm, TieBreaker tieBreaker) {
        this.algorithm = algorithm;
        this.tieBreaker = tieBreaker;
    }

    /** Validates a report before it is stored. */
    void check(Client client, Occasion occasion, Report report) throws Rejection {}

    Vote answer(Client client, Occasion occasion, Report before) {
        return occasion == Occasion.MEMBERSHIP || occasion == Occasion.QUESTION ? Vote.ACK : Vote.NO_CHANGE;
    }

    /** Signals that the client has acted on the last vote that it was sent. */
    void onConfirmed(Client client) {}

    /** Signals that the client has been removed from {@link #clients}. */
    void onGone(Client client) {}

    final boolean keepsActive() {
        return algorithm == Algorithm.FFSPLIT && clients.values().stream().allMatch(client -> client.keepsActive);
    }
}
