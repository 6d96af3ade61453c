package org.quorate.qdevice.server;

import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdVote;
import org.quorate.qdevice.wire.TieBreaker;

/**
 * Decides which nodes of one cluster get the vote (spec 80 §6.1). This base class is the algorithm {@code test}, which
 * gives the vote to every node; the other algorithms override it. When it is asked for a decision, the client's new
 * report has already been stored.
 */
class QnetdVoteAlgorithm {
    /** The kind of request that calls for a decision. */
    enum RequestKind {
        CONFIGURATION,
        MEMBERSHIP,
        QUORUM,
        HEURISTICS,
        QUESTION
    }

    final QnetAlgorithmType algorithm;
    final TieBreaker tieBreaker;

    /** The cluster's clients, by node ID. */
    final SortedMap<Integer, QnetdClientState> clients = new TreeMap<>(Integer::compareUnsigned);

    QnetdVoteAlgorithm(QnetAlgorithmType algorithm, TieBreaker tieBreaker) {
        this.algorithm = algorithm;
        this.tieBreaker = tieBreaker;
    }

    /** Validates a report before it is stored. */
    void check(QnetdClientState client, RequestKind requestKind, ReportedNodeState report)
            throws QnetdRequestException {}

    QnetdVote answer(QnetdClientState client, RequestKind requestKind, ReportedNodeState before) {
        return requestKind == RequestKind.MEMBERSHIP || requestKind == RequestKind.QUESTION
                ? QnetdVote.ACK
                : QnetdVote.NO_CHANGE;
    }

    /** Signals that the client has acted on the last vote that it was sent. */
    void onConfirmed(QnetdClientState client) {}

    /** Signals that the client has been removed from {@link #clients}. */
    void onGone(QnetdClientState client) {}

    final boolean keepsActive() {
        return algorithm == QnetAlgorithmType.FFSPLIT
                && clients.values().stream().allMatch(client -> client.keepsActive);
    }
}
