package org.quorate.qdevice.device;

import static org.quorate.qdevice.device.QdeviceSettings.nanos;

import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.qdevice.QdeviceProblemCodes;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetMessageFraming;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.QnetdVote;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;
import org.quorate.qdevice.wire.WireCodedEnum;

/** The QDevice's connection to one qnetd, which reconnects whenever it is lost (spec 80 §3.4, §4). */
final class QnetdClientConnection implements QnetConnection.Receiver {
    enum State {
        /** The link is disconnected until the next attempt. */
        FAILED,
        AWAITING_PREINIT_REPLY,
        AWAITING_INIT_REPLY,
        CONNECTED
    }

    final QnetdAddress address;
    final VoteLease voteLease;
    State state = State.FAILED;

    // These fields describe the current connection.
    boolean hasTls;
    boolean knowsKeepActive;
    long connectedNanos;
    OptionalLong echoedNanos = OptionalLong.empty();
    private @Nullable QnetConnection connection;
    private @Nullable NodeListReporter nodeListReporter;
    private int echoes;
    private boolean awaitsEcho;

    /** The time of the last Init or Echo request. */
    private long askedNanos;

    private final QdeviceStateMachine qdeviceStateMachine;
    private final QdeviceSettings settings;
    private final int index;

    /**
     * The timer for the next connection attempt, the handshake timeout or the next Echo request, depending on the
     * state.
     */
    private final Timer timer;

    private int sequence = 1;
    private String lastComplaint = "";

    QnetdClientConnection(QdeviceStateMachine machine, int index) {
        this.qdeviceStateMachine = machine;
        this.index = index;
        settings = machine.settings;
        address = settings.servers.get(index);
        voteLease = new VoteLease(settings, machine.partition, machine.timers);
        timer = machine.timers.create("server link", this::onTimer);
    }

    void connect() {
        state = State.AWAITING_PREINIT_REPLY;
        connection = qdeviceStateMachine.host.connect(index, this);
        connection.send(
                TlvOptions.numbered(sequence).withClusterName(settings.cluster).as(QnetMessageType.PREINIT));
        timer.start(nanos(settings.connectMillis));
    }

    QnetConnection connection() {
        return Objects.requireNonNull(connection);
    }

    private TlvOptions nextRequest() {
        return TlvOptions.numbered(++sequence);
    }

    private void onTimer() {
        switch (state) {
            case FAILED -> connect();
            case AWAITING_PREINIT_REPLY, AWAITING_INIT_REPLY ->
                disconnect(QdeviceProblemCodes.QNETD_UNREACHABLE, "Connect timeout");
            case CONNECTED -> echo();
        }
    }

    private void echo() {
        timer.start(nanos(settings.heartbeatMillis));
        // A firewall drops the packets, and TCP would take minutes to notice. qnetd has dropped this node by then, so
        // only a new connection can bring the vote back.
        if (awaitsEcho) {
            disconnect(QdeviceProblemCodes.CONNECTION_LOST, "Server didn't send echo reply message on time");
            return;
        }
        awaitsEcho = true;
        askedNanos = qdeviceStateMachine.timers.nowNanos();
        connection().send(TlvOptions.numbered(++echoes).as(QnetMessageType.ECHO_REQUEST));
        // With 2nodelms, qnetd does not correct a NACK that it sent while the two nodes were still merging (spec 80
        // §6.5).
        if (nodeListReporter != null
                && settings.algorithm == QnetAlgorithmType.TWO_NODE_LMS
                && !qdeviceStateMachine.isContested()
                && voteLease.stance() == VoteLease.VoteState.WITHHELD) {
            nodeListReporter.sendMembership();
        }
    }

    void sendNews() {
        if (state != State.CONNECTED) {
            return;
        }
        if (nodeListReporter == null) {
            if (knowsKeepActive) {
                connection()
                        .send(nextRequest()
                                .with(TlvOptionType.KEEP_ACTIVE, settings.keepsActive)
                                .as(QnetMessageType.SET_OPTION));
            }
            nodeListReporter = new NodeListReporter(qdeviceStateMachine.partition, connection(), this::nextRequest);
        }
        nodeListReporter.sendNews(qdeviceStateMachine.heuristics.latest);
    }

    @Override
    public void onMessage(byte[] message) {
        try {
            QnetMessageType kind = WireCodedEnum.find(QnetMessageType.class, QnetMessageFraming.kind(message))
                    .orElseThrow(() -> new QnetdDisconnectException(
                            "Received unsupported message " + QnetMessageFraming.kind(message)
                                    + ". The server may not be a qnetd",
                            true));
            TlvOptions reply = TlvOptions.of(message);
            String defect = reply.defect();
            if (defect != null) {
                throw new QnetdDisconnectException(defect, false);
            }
            handle(kind, reply);
        } catch (QnetdDisconnectException exception) {
            disconnect(exception.code, String.valueOf(exception.getMessage()));
            if (exception.isLasting && settings.algorithm != QnetAlgorithmType.LMS && settings.servers.size() == 1) {
                qdeviceStateMachine.host.fail();
            }
        }
    }

    private void handle(QnetMessageType kind, TlvOptions reply) throws QnetdDisconnectException {
        if (kind == QnetMessageType.SERVER_ERROR) {
            long error = reply.number(TlvOptionType.ERROR);
            throw new QnetdDisconnectException(
                    "Received server error " + error + ". Disconnecting from server",
                    true,
                    QdeviceProblemCodes.QNETD_ERROR + error);
        }
        if (kind == QnetMessageType.ECHO_REPLY && reply.has(TlvOptionType.WITNESS_REQUEST)) {
            qdeviceStateMachine.witness.onReply(this, reply);
            return;
        }
        int number = (int) reply.number(TlvOptionType.SEQUENCE);
        boolean isExpected = switch (kind) {
            case PREINIT_REPLY -> state == State.AWAITING_PREINIT_REPLY && number == sequence;
            case INIT_REPLY -> state == State.AWAITING_INIT_REPLY && number == sequence;
            // A repeated reply to an earlier request would renew the lease from the time of a request that qnetd may
            // not have got.
            case ECHO_REPLY -> awaitsEcho && number == echoes;
            // A decision that other nodes caused can arrive before this node has sent its lists.
            case SET_OPTION_REPLY, NODE_LIST_REPLY, VOTE_INFO, HEURISTICS_CHANGE_REPLY -> state == State.CONNECTED;
            default -> false;
        };
        QnetdDisconnectException.unless(
                isExpected, "Received unexpected " + kind.inLog() + " message. Disconnecting from server");
        switch (kind) {
            case PREINIT_REPLY -> onPreinitReply(reply);
            case INIT_REPLY -> onInitReply(reply);
            case ECHO_REPLY -> onEchoReply();
            case SET_OPTION_REPLY -> {
                // The reply only repeats the request.
            }
            default -> onVote(kind, reply);
        }
    }

    private void onPreinitReply(TlvOptions reply) throws QnetdDisconnectException {
        hasTls = QnetdCapabilityCheck.agreesOnTls(reply, settings.tls);
        if (hasTls) {
            connection().send(nextRequest().as(QnetMessageType.START_TLS));
            connection().startTls();
        }
        state = State.AWAITING_INIT_REPLY;
        askedNanos = qdeviceStateMachine.timers.nowNanos();
        connection()
                .send(nextRequest()
                        .withAll(TlvOptionType.SUPPORTED_MESSAGES, QnetMessageType.values())
                        .withAll(TlvOptionType.SUPPORTED_OPTIONS, TlvOptionType.ofCorosync())
                        .with(TlvOptionType.NODE_ID, settings.nodeId)
                        .with(TlvOptionType.ALGORITHM, settings.algorithm)
                        .with(TlvOptionType.HEARTBEAT, settings.heartbeatMillis)
                        .withTieBreaker(settings.tieBreaker)
                        .withRing(qdeviceStateMachine.partition.ring)
                        .as(QnetMessageType.INIT));
    }

    private void onInitReply(TlvOptions reply) throws QnetdDisconnectException {
        QnetdCapabilityCheck.requireAdmission(reply, settings, qdeviceStateMachine.heuristics.plan.isOn());
        state = State.CONNECTED;
        knowsKeepActive = reply.lists(TlvOptionType.SUPPORTED_OPTIONS, TlvOptionType.KEEP_ACTIVE);
        connectedNanos = qdeviceStateMachine.timers.nowNanos();
        lastComplaint = "";
        voteLease.onAnswered(askedNanos);
        timer.start(nanos(settings.heartbeatMillis));
        qdeviceStateMachine.host.log(Level.INFO, "Connected to qnetd " + address);
        remember(EventCode.QNETD_CONNECTED, "Connected");
        qdeviceStateMachine.host.onConnected(index);
        qdeviceStateMachine.heuristics.run(HeuristicsScheduler.Cause.CONNECT);
    }

    private void onEchoReply() {
        awaitsEcho = false;
        echoedNanos = OptionalLong.of(qdeviceStateMachine.timers.nowNanos());
        voteLease.onAnswered(askedNanos);
        qdeviceStateMachine.vote();
    }

    private void onVote(QnetMessageType kind, TlvOptions reply) throws QnetdDisconnectException {
        QnetdDisconnectException.unlessItHas(reply, TlvOptionType.SEQUENCE, TlvOptionType.VOTE, TlvOptionType.RING_ID);
        QnetdVote vote = reply.constant(TlvOptionType.VOTE, QnetdVote.class);
        qdeviceStateMachine.host.log(Level.DEBUG, kind + " of " + address + " for ring " + reply.ring() + ": " + vote);
        voteLease.onVote(vote, reply.ring());
        // corosync is polled before a NACK is confirmed. qnetd gives the vote to the other side on that confirmation,
        // and this node would otherwise still be counting it.
        qdeviceStateMachine.vote();
        if (kind == QnetMessageType.VOTE_INFO) {
            connection().send(reply.reply().as(QnetMessageType.VOTE_INFO_REPLY));
        }
    }

    @Override
    public void onClosed(String failure) {
        String code = switch (state) {
            case CONNECTED -> QdeviceProblemCodes.CONNECTION_LOST;
            case AWAITING_INIT_REPLY -> hasTls ? QdeviceProblemCodes.TLS_FAILED : QdeviceProblemCodes.CONNECTION_LOST;
            case FAILED, AWAITING_PREINIT_REPLY -> QdeviceProblemCodes.QNETD_UNREACHABLE;
        };
        disconnect(
                code,
                (state == State.CONNECTED ? "Lost the connection to qnetd host. " : "Can't connect to qnetd host. ")
                        + (failure.isEmpty() ? "The server closed the connection" : failure));
    }

    private void remember(EventCode code, String text) {
        qdeviceStateMachine.host.remember(EventData.of(code).withSubject(address.toString()), text);
    }

    private void disconnect(String code, String complaint) {
        qdeviceStateMachine.host.log(
                complaint.equals(lastComplaint) ? Level.DEBUG : Level.ERROR, complaint + " (" + address + ')');
        if (!complaint.equals(lastComplaint)) {
            remember(state == State.CONNECTED ? EventCode.QNETD_LOST : EventCode.QNETD_UNREACHABLE, complaint);
        }
        lastComplaint = complaint;
        qdeviceStateMachine.host.onDisconnected(index, code, complaint + " (" + address + ')');
        state = State.FAILED;
        // The vote is withdrawn before the connection is closed, because qnetd then gives it to the other side.
        voteLease.onDisconnected();
        qdeviceStateMachine.vote();
        qdeviceStateMachine.witness.onDisconnected(this);
        connection().close();
        connection = null;
        nodeListReporter = null;
        echoes = 0;
        awaitsEcho = false;
        echoedNanos = OptionalLong.empty();
        // The delay is random, because otherwise all clients of a restarted qnetd would connect at once.
        timer.start(nanos(settings.pollMillis()) / 1000 * (100 + qdeviceStateMachine.random.nextInt(800)));
    }
}
