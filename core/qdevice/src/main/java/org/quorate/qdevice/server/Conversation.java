package org.quorate.qdevice.server;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.wire.Algorithm;
import org.quorate.qdevice.wire.Coded;
import org.quorate.qdevice.wire.Framing;
import org.quorate.qdevice.wire.MessageKind;
import org.quorate.qdevice.wire.Option;
import org.quorate.qdevice.wire.Options;
import org.quorate.qdevice.wire.ReplyError;
import org.quorate.qdevice.wire.TlsMode;

/**
 * Handles qnetd's end of one connection until the client is admitted (spec 80 §3.2, §3.3). After that, {@link Hearing}
 * answers the requests.
 */
final class Conversation implements Connection.Receiver {
    /** The maximum number of errors logged per connection, so that no client can flood the log. */
    private static final int MAX_COMPLAINTS = 10;

    private final Server server;
    private final ServerSettings settings;
    private final Connection connection;
    private final String address;
    private final Timer silence;

    private @Nullable String cluster;
    private @Nullable Hearing hearing;
    private boolean hasTls;
    private int complaints;

    Conversation(Server server, Connection connection, String address) {
        this.server = server;
        this.connection = connection;
        this.address = address;
        settings = server.settings;
        silence = server.timers.create(
                "silent client",
                () -> drop(
                        Level.WARNING,
                        "Client " + address + " doesn't sent any message during " + silenceMillis()
                                + "ms. Disconnecting"));
        awaitSignOfLife();
    }

    private long silenceMillis() {
        return settings.silenceMillis(
                hearing == null
                        ? settings.advanced().number("heartbeat_interval_max")
                        : hearing.client().heartbeatMillis);
    }

    private void awaitSignOfLife() {
        if (settings.advanced().isOn("dpd_enabled")) {
            silence.start(silenceMillis() * 1_000_000);
        }
    }

    @Override
    public void onMessage(byte[] message) {
        MessageKind kind = Coded.find(MessageKind.class, Framing.kind(message)).orElse(null);
        Options request = kind == null ? new Options() : Options.of(message);
        try {
            if (kind == null) {
                throw new Rejection(
                        ReplyError.UNSUPPORTED_MESSAGE, "Client sent unsupported msg type " + Framing.kind(message));
            }
            Rejection.unless(
                    Framing.length(message) == message.length,
                    ReplyError.MESSAGE_TOO_LONG,
                    "Client wants to send too long message " + Framing.length(message) + " bytes");
            Rejection.unless(request.defect() == null, ReplyError.UNDECODABLE, String.valueOf(request.defect()));
            handle(kind, request, message);
        } catch (Rejection rejection) {
            connection.send(
                    request.reply().with(Option.ERROR, complain(rejection)).as(MessageKind.SERVER_ERROR));
        }
        // A client that has not been admitted cannot keep its connection alive by sending messages.
        if (hearing != null) {
            awaitSignOfLife();
        }
    }

    private ReplyError complain(Rejection rejection) {
        if (complaints < MAX_COMPLAINTS) {
            complaints++;
            server.log.log(Level.ERROR, rejection.getMessage() + ". Sending error reply. Client: " + address);
        }
        return rejection.error;
    }

    private void handle(MessageKind kind, Options request, byte[] message) throws Rejection {
        switch (kind) {
            case PREINIT -> onPreinit(request);
            case START_TLS -> onStartTls();
            case INIT -> {
                requireTls();
                onInit(request);
            }
            case SET_OPTION, ECHO_REQUEST, NODE_LIST, ASK_FOR_VOTE, VOTE_INFO_REPLY, HEURISTICS_CHANGE -> {
                requireTls();
                if (hearing == null) {
                    throw new Rejection(
                            ReplyError.INIT_REQUIRED, "Received " + kind.inLog() + " message before init message");
                }
                hearing.handle(kind, request, message);
            }
            default ->
                throw new Rejection(ReplyError.UNEXPECTED_MESSAGE, "Received unexpected " + kind.inLog() + " message");
        }
    }

    private void requireTls() throws Rejection {
        Rejection.unless(
                hasTls || settings.tls() != TlsMode.REQUIRED,
                ReplyError.TLS_REQUIRED,
                "TLS is required but doesn't started yet");
    }

    private void onPreinit(Options request) throws Rejection {
        Hearing.require(request, Option.CLUSTER_NAME);
        if (hearing == null) {
            cluster = request.clusterName();
        }
        connection.send(request.reply()
                .with(Option.TLS, settings.tls())
                .with(Option.CLIENT_CERTIFICATE_REQUIRED, settings.requiresCertificate())
                .as(MessageKind.PREINIT_REPLY));
    }

    private void onStartTls() throws Rejection {
        Rejection.unless(cluster != null, ReplyError.PREINIT_REQUIRED, "Received starttls before preinit message");
        if (settings.tls() == TlsMode.UNSUPPORTED || hasTls || hearing != null) {
            drop(Level.ERROR, "Can't start TLS. Disconnecting client. Client: " + address);
        } else {
            hasTls = true;
            connection.startTls();
        }
    }

    private void onInit(Options request) {
        if (hasTls && settings.requiresCertificate() && !connection.isCertifiedAs(Objects.requireNonNull(cluster))) {
            drop(Level.ERROR, "Client doesn't sent certificate with valid CN. Disconnecting client " + address);
            return;
        }
        ReplyError error = ReplyError.NONE;
        try {
            admit(request);
        } catch (Rejection rejection) {
            error = complain(rejection);
        }
        Options reply = new Options().with(Option.ERROR, error);
        if (request.has(Option.SUPPORTED_MESSAGES)) {
            reply.withAll(Option.SUPPORTED_MESSAGES, MessageKind.values());
        }
        if (request.has(Option.SUPPORTED_OPTIONS)) {
            reply.withAll(Option.SUPPORTED_OPTIONS, Option.values());
        }
        connection.send(reply.copy(Option.SEQUENCE, request)
                .with(Option.MAX_REQUEST_BYTES, settings.advanced().number("max_client_receive_size"))
                .with(Option.MAX_REPLY_BYTES, settings.advanced().number("max_client_send_size"))
                .withAll(Option.SUPPORTED_ALGORITHMS, Algorithm.values())
                .as(MessageKind.INIT_REPLY));
    }

    /** Admits the client. The checks are ordered by the precedence of their errors (spec 80 §3.3.1). */
    private void admit(Options request) throws Rejection {
        Algorithm algorithm = Coded.find(Algorithm.class, request.number(Option.ALGORITHM))
                .orElseThrow(() -> new Rejection(
                        ReplyError.UNSUPPORTED_ALGORITHM,
                        "Client requested unsupported decision algorithm " + request.number(Option.ALGORITHM)));
        if (request.has(Option.HEARTBEAT) || cluster == null || !request.has(Option.NODE_ID, Option.RING_ID)) {
            Hearing.requireHeartbeat(request, settings);
        }
        if (cluster == null) {
            throw new Rejection(ReplyError.PREINIT_REQUIRED, "Received init before preinit message");
        }
        Hearing.require(
                request, Option.NODE_ID, Option.RING_ID, Option.HEARTBEAT, Option.TIE_BREAKER, Option.ALGORITHM);
        Rejection.unless(hearing == null, ReplyError.DUPLICATE_NODE_ID, "Received a second init message");
        Client client = new Client(request, address, connection);
        client.keepsActive = settings.advanced().isOn("keep_active_partition_tie_breaker");
        if (hasTls) {
            client.tls = settings.requiresCertificate() ? "Yes (client certificate verified)" : "Yes";
        }
        hearing = new Hearing(client, server.admit(cluster, client, algorithm, request.tieBreaker()), settings);
        server.strangers.remove(this);
        server.log.log(
                Level.DEBUG,
                "Client " + address + " is node " + Integer.toUnsignedString(client.nodeId) + " of cluster " + cluster);
    }

    void drop(Level level, String why) {
        server.log.log(level, why);
        connection.close();
        onClosed("");
    }

    @Override
    public void onClosed(String failure) {
        server.log.log(
                failure.isEmpty() ? Level.DEBUG : Level.ERROR,
                failure.isEmpty()
                        ? "Client " + address + " disconnected"
                        : "Unhandled error when reading from client. Disconnecting client " + address + ": " + failure);
        silence.cancel();
        server.connections--;
        server.strangers.remove(this);
        if (hearing != null) {
            server.dismiss(Objects.requireNonNull(cluster), hearing.client());
            hearing = null;
        }
    }
}
