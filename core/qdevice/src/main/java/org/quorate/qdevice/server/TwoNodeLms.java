package org.quorate.qdevice.server;

import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.ReplyError;
import org.quorate.qdevice.wire.TieBreaker;
import org.quorate.qdevice.wire.Vote;

/** Implements the algorithm {@code 2nodelms} (spec 80 §6.5). */
final class TwoNodeLms extends OneByOneArbiter {
    TwoNodeLms(TieBreaker tieBreaker) {
        super(Algorithm.TWO_NODE_LMS, tieBreaker);
    }

    @Override
    void check(Client client, Occasion occasion, Report report) throws Rejection {
        int nodes = report.configured().size();
        Rejection.unless(
                occasion != Occasion.CONFIGURATION || nodes == 2,
                ReplyError.UNSUPPORTED_ALGORITHM,
                "algo-2nodelms: cluster does not have 2 configured nodes, it has " + nodes);
    }

    @Override
    Vote answer(Client client, Occasion occasion, Report before) {
        return switch (occasion) {
            case MEMBERSHIP -> conclude(client, wins(client));
            case QUESTION -> results.getOrDefault(client, Vote.ASK_LATER);
            case CONFIGURATION, QUORUM, HEURISTICS -> Vote.NO_CHANGE;
        };
    }

    private boolean wins(Client client) {
        Client other = clients.values().stream()
                .filter(each -> !each.equals(client))
                .findFirst()
                .orElse(null);
        if (other == null || client.report.membership().size() == 2) {
            return true;
        }
        int lead =
                client.report.heuristics().score() - other.report.heuristics().score();
        return lead == 0 ? tieBreaker.preferred(clients.keySet()) == client.nodeId : lead > 0;
    }
}
