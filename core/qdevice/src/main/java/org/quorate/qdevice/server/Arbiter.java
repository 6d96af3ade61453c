package org.quorate.qdevice.server;

import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.Vote;

/**
 * Decides for one cluster (spec 80 §6.1). As it stands here it is the algorithm {@code test}, which gives everybody the vote; the others override it.
 * When it is asked, the client has its new report already.
 */
class Arbiter {
    /** What makes a client ask. */
    enum Occasion {
        CONFIGURATION,
        MEMBERSHIP,
        QUORUM,
        HEURISTICS,
        QUESTION
    }

    final Algorithm algorithm;
    final TieBreaker tieBreaker;

    /** By node id. */
    final SortedMap<Integer, Client> clients = new TreeMap<>(Integer::compareUnsigned);

    Arbiter(Algorithm algorithm, TieBreaker tieBreaker) {
        this.algorithm = algorithm;
        this.tieBreaker = tieBreaker;
    }

    /** Before a report is kept. */
    void check(Client client, Occasion occasion, Report report) throws Rejection {}

    Vote answer(Client client, Occasion occasion, Report before) {
        return occasion == Occasion.MEMBERSHIP || occasion == Occasion.QUESTION ? Vote.ACK : Vote.NO_CHANGE;
    }

    /** The client has acted on the last vote that it was told. */
    void onConfirmed(Client client) {}

    /** It is not among the clients any more. */
    void onGone(Client client) {}

    final boolean keepsActive() {
        return algorithm == Algorithm.FFSPLIT && clients.values().stream().allMatch(client -> client.keepsActive);
    }
}
