package org.quorate.qdevice.server;

import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.QnetdVote;
import org.quorate.qdevice.wire.TieBreaker;

/** Implements the algorithm {@code 2nodelms} (spec 80 §6.5). */
final class TwoNodeLmsAlgorithm extends PerClientVoteAlgorithm {
    TwoNodeLmsAlgorithm(TieBreaker tieBreaker) {
        super(QnetAlgorithmType.TWO_NODE_LMS, tieBreaker);
    }

    @Override
    void check(QnetdClientState client, RequestKind requestKind, ReportedNodeState report)
            throws QnetdRequestException {
        int nodes = report.configured().size();
        QnetdRequestException.unless(
                requestKind != RequestKind.CONFIGURATION || nodes == 2,
                QnetdErrorCode.UNSUPPORTED_ALGORITHM,
                "algo-2nodelms: cluster does not have 2 configured nodes, it has " + nodes);
    }

    @Override
    QnetdVote answer(QnetdClientState client, RequestKind requestKind, ReportedNodeState before) {
        return switch (requestKind) {
            case MEMBERSHIP -> conclude(client, wins(client));
            case QUESTION -> results.getOrDefault(client, QnetdVote.ASK_LATER);
            case CONFIGURATION, QUORUM, HEURISTICS -> QnetdVote.NO_CHANGE;
        };
    }

    private boolean wins(QnetdClientState client) {
        QnetdClientState other = clients.values().stream()
                .filter(each -> !each.equals(client))
                .findFirst()
                .orElse(null);
        // The other node has crashed, or is in this ring. If it has merely lost qnetd, it may still be casting the
        // vote, and the handover makes this node wait for that to expire.
        if (other == null || client.report.membership().size() == 2) {
            return true;
        }
        int lead =
                client.report.heuristics().score() - other.report.heuristics().score();
        return lead == 0 ? tieBreaker.preferred(clients.keySet()) == client.nodeId : lead > 0;
    }
}
