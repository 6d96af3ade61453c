package org.quorate.qdevice.server;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.base.WitnessRecord;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetMessageFraming;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;
import org.quorate.qdevice.wire.WireCodedEnum;

/**
 * Handles qnetd's end of one connection until the client is admitted (spec 80 §3.2, §3.3). After that, {@link QnetdRequestHandler}
 * answers the requests.
 */
final class QnetdHandshake implements QnetConnection.Receiver {
    /** The maximum number of errors logged per connection, so that no client can flood the log. */
    private static final int MAX_COMPLAINTS = 10;

    private final QnetdServer server;
    private final QnetdSettings settings;
    private final QnetConnection connection;
    private final String address;
    private final Timer silence;

    private @Nullable String cluster;
    private @Nullable QnetdRequestHandler qnetdRequestHandler;
    private boolean hasTls;
    private int complaints;

    QnetdHandshake(QnetdServer server, QnetConnection connection, String address) {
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
                qnetdRequestHandler == null
                        ? settings.advanced().number("heartbeat_interval_max")
                        : qnetdRequestHandler.client().heartbeatMillis);
    }

    private void awaitSignOfLife() {
        if (settings.advanced().isOn("dpd_enabled")) {
            silence.start(silenceMillis() * 1_000_000);
        }
    }

    @Override
    public void onMessage(byte[] message) {
        QnetMessageType kind = WireCodedEnum.find(QnetMessageType.class, QnetMessageFraming.kind(message))
                .orElse(null);
        TlvOptions request = kind == null ? new TlvOptions() : TlvOptions.of(message);
        try {
            if (kind == null) {
                throw new QnetdRequestException(
                        QnetdErrorCode.UNSUPPORTED_MESSAGE,
                        "Client sent unsupported msg type " + QnetMessageFraming.kind(message));
            }
            QnetdRequestException.unless(
                    QnetMessageFraming.length(message) == message.length,
                    QnetdErrorCode.MESSAGE_TOO_LONG,
                    "Client wants to send too long message " + QnetMessageFraming.length(message) + " bytes");
            QnetdRequestException.unless(
                    request.defect() == null, QnetdErrorCode.UNDECODABLE, String.valueOf(request.defect()));
            if (kind == QnetMessageType.ECHO_REQUEST && answersAsWitness(request)) {
                // This is no sign of life. Otherwise qnetd would time a dead node out later than its heartbeats imply.
                return;
            }
            handle(kind, request, message);
        } catch (QnetdRequestException exception) {
            connection.send(request.reply()
                    .with(TlvOptionType.ERROR, complain(exception))
                    .as(QnetMessageType.SERVER_ERROR));
        }
        // A client that has not been admitted cannot keep its connection alive by sending messages.
        if (qnetdRequestHandler != null) {
            awaitSignOfLife();
        }
    }

    private boolean answersAsWitness(TlvOptions echo) {
        QnetdWitness witness = server.witness;
        Optional<WitnessRecord.Request> request = WitnessRecord.Request.parse(echo.text(TlvOptionType.WITNESS_REQUEST));
        if (witness == null || qnetdRequestHandler == null || cluster == null || request.isEmpty()) {
            return false;
        }
        witness.answer(
                cluster,
                qnetdRequestHandler.client(),
                request.get(),
                record -> connection.send(echo.reply()
                        .copy(TlvOptionType.WITNESS_REQUEST, echo)
                        .with(TlvOptionType.WITNESS_RECORD, record.text())
                        .as(QnetMessageType.ECHO_REPLY)));
        return true;
    }

    private QnetdErrorCode complain(QnetdRequestException exception) {
        if (complaints < MAX_COMPLAINTS) {
            complaints++;
            server.log.log(Level.ERROR, exception.getMessage() + ". Sending error reply. Client: " + address);
        }
        return exception.error;
    }

    private void handle(QnetMessageType kind, TlvOptions request, byte[] message) throws QnetdRequestException {
        switch (kind) {
            case PREINIT -> onPreinit(request);
            case START_TLS -> onStartTls();
            case INIT -> {
                requireTls();
                onInit(request);
            }
            case SET_OPTION, ECHO_REQUEST, NODE_LIST, ASK_FOR_VOTE, VOTE_INFO_REPLY, HEURISTICS_CHANGE -> {
                requireTls();
                if (qnetdRequestHandler == null) {
                    throw new QnetdRequestException(
                            QnetdErrorCode.INIT_REQUIRED, "Received " + kind.inLog() + " message before init message");
                }
                qnetdRequestHandler.handle(kind, request, message);
            }
            default ->
                throw new QnetdRequestException(
                        QnetdErrorCode.UNEXPECTED_MESSAGE, "Received unexpected " + kind.inLog() + " message");
        }
    }

    private void requireTls() throws QnetdRequestException {
        QnetdRequestException.unless(
                hasTls || settings.tls() != TlsMode.REQUIRED,
                QnetdErrorCode.TLS_REQUIRED,
                "TLS is required but doesn't started yet");
        if (!hasTls && qnetdRequestHandler == null && cluster != null && server.isCertified(cluster)) {
            throw new QnetdRequestException(
                    QnetdErrorCode.TLS_REQUIRED, "TLS is required, because cluster " + cluster + " has a certificate");
        }
    }

    private void onPreinit(TlvOptions request) throws QnetdRequestException {
        QnetdRequestHandler.require(request, TlvOptionType.CLUSTER_NAME);
        if (qnetdRequestHandler == null) {
            cluster = request.clusterName();
        }
        connection.send(request.reply()
                .with(TlvOptionType.TLS, settings.tls())
                .with(TlvOptionType.CLIENT_CERTIFICATE_REQUIRED, settings.requiresCertificate())
                .as(QnetMessageType.PREINIT_REPLY));
    }

    private void onStartTls() throws QnetdRequestException {
        QnetdRequestException.unless(
                cluster != null, QnetdErrorCode.PREINIT_REQUIRED, "Received starttls before preinit message");
        if (settings.tls() == TlsMode.UNSUPPORTED || hasTls || qnetdRequestHandler != null) {
            drop(Level.ERROR, "Can't start TLS. Disconnecting client. Client: " + address);
        } else {
            hasTls = true;
            connection.startTls();
        }
    }

    private void onInit(TlvOptions request) {
        if (hasTls && settings.requiresCertificate() && !connection.isCertifiedAs(Objects.requireNonNull(cluster))) {
            drop(Level.ERROR, "Client doesn't sent certificate with valid CN. Disconnecting client " + address);
            return;
        }
        QnetdErrorCode error = QnetdErrorCode.NONE;
        try {
            admit(request);
        } catch (QnetdRequestException exception) {
            error = complain(exception);
        }
        TlvOptions reply = new TlvOptions().with(TlvOptionType.ERROR, error);
        if (request.has(TlvOptionType.SUPPORTED_MESSAGES)) {
            reply.withAll(TlvOptionType.SUPPORTED_MESSAGES, QnetMessageType.values());
        }
        if (request.has(TlvOptionType.SUPPORTED_OPTIONS)) {
            reply.withAll(TlvOptionType.SUPPORTED_OPTIONS, TlvOptionType.ofCorosync());
        }
        connection.send(reply.copy(TlvOptionType.SEQUENCE, request)
                .with(TlvOptionType.MAX_REQUEST_BYTES, settings.advanced().number("max_client_receive_size"))
                .with(TlvOptionType.MAX_REPLY_BYTES, settings.advanced().number("max_client_send_size"))
                .withAll(TlvOptionType.SUPPORTED_ALGORITHMS, QnetAlgorithmType.values())
                .as(QnetMessageType.INIT_REPLY));
    }

    /** Admits the client. The checks are ordered by the precedence of their errors (spec 80 §3.3.1). */
    private void admit(TlvOptions request) throws QnetdRequestException {
        QnetAlgorithmType algorithm = WireCodedEnum.find(
                        QnetAlgorithmType.class, request.number(TlvOptionType.ALGORITHM))
                .orElseThrow(() -> new QnetdRequestException(
                        QnetdErrorCode.UNSUPPORTED_ALGORITHM,
                        "Client requested unsupported decision algorithm " + request.number(TlvOptionType.ALGORITHM)));
        if (request.has(TlvOptionType.HEARTBEAT)
                || cluster == null
                || !request.has(TlvOptionType.NODE_ID, TlvOptionType.RING_ID)) {
            QnetdRequestHandler.requireHeartbeat(request, settings);
        }
        if (cluster == null) {
            throw new QnetdRequestException(QnetdErrorCode.PREINIT_REQUIRED, "Received init before preinit message");
        }
        QnetdRequestHandler.require(
                request,
                TlvOptionType.NODE_ID,
                TlvOptionType.RING_ID,
                TlvOptionType.HEARTBEAT,
                TlvOptionType.TIE_BREAKER,
                TlvOptionType.ALGORITHM);
        QnetdRequestException.unless(
                qnetdRequestHandler == null, QnetdErrorCode.DUPLICATE_NODE_ID, "Received a second init message");
        QnetdClientState client = new QnetdClientState(request, address, connection);
        client.keepsActive = settings.advanced().isOn("keep_active_partition_tie_breaker");
        client.isVerified = hasTls && settings.requiresCertificate();
        if (hasTls) {
            client.tls = settings.requiresCertificate() ? "Yes (client certificate verified)" : "Yes";
        }
        qnetdRequestHandler = new QnetdRequestHandler(
                client, server.admit(cluster, client, algorithm, request.tieBreaker()), settings);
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
        if (qnetdRequestHandler != null) {
            server.dismiss(Objects.requireNonNull(cluster), qnetdRequestHandler.client());
            qnetdRequestHandler = null;
        }
    }
}
