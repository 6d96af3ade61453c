package org.quorate.qdevice.server;

import java.util.List;
import java.util.OptionalLong;
import org.quorate.qdevice.server.QnetdVoteAlgorithm.RequestKind;
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.qdevice.wire.NodeListType;
import org.quorate.qdevice.wire.QnetMessageFraming;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.QnetNodeListEntry;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.QnetdVote;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/** Answers the requests of an admitted client (spec 80 §3.3). */
record QnetdRequestHandler(QnetdClientState client, QnetdVoteAlgorithm arbiter, QnetdSettings settings) {
    static void require(TlvOptions request, TlvOptionType... needed) throws QnetdRequestException {
        for (TlvOptionType option : needed) {
            QnetdRequestException.unless(
                    request.has(option),
                    QnetdErrorCode.OPTION_MISSING,
                    "Received message without option " + option.code());
        }
    }

    static void requireHeartbeat(TlvOptions request, QnetdSettings settings) throws QnetdRequestException {
        long millis = request.number(TlvOptionType.HEARTBEAT);
        QnetdRequestException.unless(
                settings.allowsHeartbeat(millis),
                QnetdErrorCode.INVALID_HEARTBEAT,
                "Client requested invalid heartbeat interval " + millis);
    }

    void handle(QnetMessageType kind, TlvOptions request, byte[] message) throws QnetdRequestException {
        if (kind != QnetMessageType.ECHO_REQUEST && kind != QnetMessageType.SET_OPTION) {
            require(request, TlvOptionType.SEQUENCE);
        }
        if (kind == QnetMessageType.VOTE_INFO_REPLY) {
            // The client was sent an ACK and then a NACK, and confirms the ACK. It is casting the vote at that moment,
            // so this must not pass for the confirmation that lets the other side have it.
            if (client.isLatestVoteInfo(request.number(TlvOptionType.SEQUENCE))) {
                arbiter.onConfirmed(client);
            }
            return;
        }
        client.connection.send(
                switch (kind) {
                    case ECHO_REQUEST ->
                        QnetMessageFraming.message(QnetMessageType.ECHO_REPLY.code(), QnetMessageFraming.body(message));
                    case SET_OPTION -> setOptions(request);
                    case NODE_LIST -> takeList(request);
                    case HEURISTICS_CHANGE -> takeHeuristics(request);
                    default ->
                        request.reply()
                                .with(TlvOptionType.VOTE, ask(RequestKind.QUESTION, client.report))
                                .withRing(client.report.ring())
                                .as(QnetMessageType.ASK_FOR_VOTE_REPLY);
                });
    }

    private byte[] setOptions(TlvOptions request) throws QnetdRequestException {
        if (request.has(TlvOptionType.HEARTBEAT)) {
            requireHeartbeat(request, settings);
            client.heartbeatMillis = request.number(TlvOptionType.HEARTBEAT);
        }
        if (request.has(TlvOptionType.KEEP_ACTIVE)) {
            client.keepsActive = request.number(TlvOptionType.KEEP_ACTIVE) != 0;
        }
        return request.reply()
                .copy(TlvOptionType.HEARTBEAT, request)
                .copy(TlvOptionType.KEEP_ACTIVE, request)
                .as(QnetMessageType.SET_OPTION_REPLY);
    }

    private byte[] takeList(TlvOptions request) throws QnetdRequestException {
        require(request, TlvOptionType.LIST_KIND);
        List<QnetNodeListEntry> nodes = request.nodes();
        QnetdRequestException.unless(
                nodes.size() <= QnetdServer.MAX_NODES,
                QnetdErrorCode.MESSAGE_TOO_LONG,
                "A node list can have at most " + QnetdServer.MAX_NODES + " nodes");
        ReportedNodeState old = client.report;
        QnetdVote vote = switch (request.constant(TlvOptionType.LIST_KIND, NodeListType.class)) {
            case INITIAL_CONFIG, CHANGED_CONFIG -> {
                QnetdVote answer = ask(
                        RequestKind.CONFIGURATION,
                        new ReportedNodeState(nodes, old.ring(), old.membership(), old.heuristics()));
                client.configVersion = request.has(TlvOptionType.CONFIG_VERSION)
                        ? OptionalLong.of(request.number(TlvOptionType.CONFIG_VERSION))
                        : OptionalLong.empty();
                yield answer;
            }
            case MEMBERSHIP -> {
                require(request, TlvOptionType.RING_ID);
                QnetdVote answer = ask(
                        RequestKind.MEMBERSHIP,
                        new ReportedNodeState(
                                old.configured(),
                                request.ring(),
                                nodes,
                                request.constant(TlvOptionType.HEURISTICS, HeuristicsResult.class)));
                client.membershipHeuristics = client.report.heuristics();
                yield answer;
            }
            case QUORUM -> {
                require(request, TlvOptionType.QUORATE);
                yield ask(RequestKind.QUORUM, old);
            }
        };
        return request.reply()
                .copy(TlvOptionType.LIST_KIND, request)
                .withRing(client.report.ring())
                .with(TlvOptionType.VOTE, vote)
                .as(QnetMessageType.NODE_LIST_REPLY);
    }

    private byte[] takeHeuristics(TlvOptions request) throws QnetdRequestException {
        require(request, TlvOptionType.HEURISTICS);
        ReportedNodeState old = client.report;
        client.regularHeuristics = request.constant(TlvOptionType.HEURISTICS, HeuristicsResult.class);
        QnetdVote vote = ask(
                RequestKind.HEURISTICS,
                new ReportedNodeState(old.configured(), old.ring(), old.membership(), client.regularHeuristics));
        return request.reply()
                .with(TlvOptionType.VOTE, vote)
                .withRing(old.ring())
                .copy(TlvOptionType.HEURISTICS, request)
                .as(QnetMessageType.HEURISTICS_CHANGE_REPLY);
    }

    private QnetdVote ask(RequestKind requestKind, ReportedNodeState report) throws QnetdRequestException {
        arbiter.check(client, requestKind, report);
        ReportedNodeState before = client.report;
        client.report = report;
        QnetdVote vote = arbiter.answer(client, requestKind, before);
        client.noteSent(vote);
        return vote;
    }
}
