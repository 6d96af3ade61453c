package org.quorate.qdevice.server;

import java.util.List;
import java.util.OptionalLong;
import org.quorate.qdevice.server.Arbiter.Occasion;
import org.quorate.qdevice.wire.Framing;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.ListKind;
import org.quorate.qdevice.wire.MessageKind;
import org.quorate.qdevice.wire.NodeInfo;
import org.quorate.qdevice.wire.Option;
import org.quorate.qdevice.wire.Options;
import org.quorate.qdevice.wire.ReplyError;
import org.quorate.qdevice.wire.Vote;

/** Answers the requests of an admitted client (spec 80 §3.3). */
record Hearing(Client client, Arbiter arbiter, ServerSettings settings) {
    static void require(Options request, Option... needed) throws Rejection {
        for (Option option : needed) {
            Rejection.unless(
                    request.has(option), ReplyError.OPTION_MISSING, "Received message without option " + option.code());
        }
    }

    static void requireHeartbeat(Options request, ServerSettings settings) throws Rejection {
        long millis = request.number(Option.HEARTBEAT);
        Rejection.unless(
                settings.allowsHeartbeat(millis),
                ReplyError.INVALID_HEARTBEAT,
                "Client requested invalid heartbeat interval " + millis);
    }

    void handle(MessageKind kind, Options request, byte[] message) throws Rejection {
        if (kind != MessageKind.ECHO_REQUEST && kind != MessageKind.SET_OPTION) {
            require(request, Option.SEQUENCE);
        }
        if (kind == MessageKind.VOTE_INFO_REPLY) {
            if (client.wasToldLast(request.number(Option.SEQUENCE))) {
                arbiter.onConfirmed(client);
            }
            return;
        }
        client.connection.send(
                switch (kind) {
                    case ECHO_REQUEST -> Framing.message(MessageKind.ECHO_REPLY.code(), Framing.body(message));
                    case SET_OPTION -> setOptions(request);
                    case NODE_LIST -> takeList(request);
                    case HEURISTICS_CHANGE -> takeHeuristics(request);
                    default ->
                        request.reply()
                                .with(Option.VOTE, ask(Occasion.QUESTION, client.report))
                                .withRing(client.report.ring())
                                .as(MessageKind.ASK_FOR_VOTE_REPLY);
                });
    }

    private byte[] setOptions(Options request) throws Rejection {
        if (request.has(Option.HEARTBEAT)) {
            requireHeartbeat(request, settings);
            client.heartbeatMillis = request.number(Option.HEARTBEAT);
        }
        if (request.has(Option.KEEP_ACTIVE)) {
            client.keepsActive = request.number(Option.KEEP_ACTIVE) != 0;
        }
        return request.reply()
                .copy(Option.HEARTBEAT, request)
                .copy(Option.KEEP_ACTIVE, request)
                .as(MessageKind.SET_OPTION_REPLY);
    }

    private byte[] takeList(Options request) throws Rejection {
        require(request, Option.LIST_KIND);
        List<NodeInfo> nodes = request.nodes();
        Rejection.unless(
                nodes.size() <= Server.MAX_NODES,
                ReplyError.MESSAGE_TOO_LONG,
                "A node list can have at most " + Server.MAX_NODES + " nodes");
        Report old = client.report;
        Vote vote = switch (request.constant(Option.LIST_KIND, ListKind.class)) {
            case INITIAL_CONFIG, CHANGED_CONFIG -> {
                Vote answer =
                        ask(Occasion.CONFIGURATION, new Report(nodes, old.ring(), old.membership(), old.heuristics()));
                client.configVersion = request.has(Option.CONFIG_VERSION)
                        ? OptionalLong.of(request.number(Option.CONFIG_VERSION))
                        : OptionalLong.empty();
                yield answer;
            }
            case MEMBERSHIP -> {
                require(request, Option.RING_ID);
                Vote answer = ask(
                        Occasion.MEMBERSHIP,
                        new Report(
                                old.configured(),
                                request.ring(),
                                nodes,
                                request.constant(Option.HEURISTICS, Heuristics.class)));
                client.membershipHeuristics = client.report.heuristics();
                yield answer;
            }
            case QUORUM -> {
                require(request, Option.QUORATE);
                yield ask(Occasion.QUORUM, old);
            }
        };
        return request.reply()
                .copy(Option.LIST_KIND, request)
                .withRing(client.report.ring())
                .with(Option.VOTE, vote)
                .as(MessageKind.NODE_LIST_REPLY);
    }

    private byte[] takeHeuristics(Options request) throws Rejection {
        require(request, Option.HEURISTICS);
        Report old = client.report;
        client.regularHeuristics = request.constant(Option.HEURISTICS, Heuristics.class);
        Vote vote = ask(
                Occasion.HEURISTICS,
                new Report(old.configured(), old.ring(), old.membership(), client.regularHeuristics));
        return request.reply()
                .with(Option.VOTE, vote)
                .withRing(old.ring())
                .copy(Option.HEURISTICS, request)
                .as(MessageKind.HEURISTICS_CHANGE_REPLY);
    }

    private Vote ask(Occasion occasion, Report report) throws Rejection {
        arbiter.check(client, occasion, report);
        Report before = client.report;
        client.report = report;
        Vote vote = arbiter.answer(client, occasion, before);
        client.noteSent(vote);
        return vote;
    }
}
