package org.quorate.qdevice.device;

import static org.quorate.qdevice.device.DeviceSettings.nanos;

import java.util.Objects;
import java.util.OptionalLong;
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
import org.quorate.qdevice.wire.Vote;

/** The QDevice's connection to one qnetd, which reconnects whenever it is lost (spec 80 §3.4, §4). */
final class ServerLink implements Connection.Receiver {
    enum State {
        /** The link is disconnected until the next attempt. */
        FAILED,
        AWAITING_PREINIT_REPLY,
        AWAITING_INIT_REPLY,
        CONNECTED
    }

    final ServerAddress address;
    final Grant grant;
    State state = State.FAILED;

    // These fields describe the current connection.
    boolean hasTls;
    boolean knowsKeepActive;
    long connectedNanos;
    OptionalLong echoedNanos = OptionalLong.empty();
    private @Nullable Connection connection;
    private @Nullable Reporting reporting;
    private int echoes;
    private boolean awaitsEcho;

    /** The time of the last Init or Echo request. */
    private long askedNanos;

    private final Device device;
    private final DeviceSettings settings;
    private final int index;

    /**
     * The timer for the next connection attempt, the handshake timeout or the next Echo request, depending on the
     * state.
     */
    private final Timer timer;

    private int sequence = 1;
    private String lastComplaint = "";

    ServerLink(Device device, int index) {
        this.device = device;
        this.index = index;
        settings = device.settings;
        address = settings.servers.get(index);
        grant = new Grant(settings, device.partition, device.timers);
        timer = device.timers.create("server link", this::onTimer);
    }

    void connect() {
        state = State.AWAITING_PREINIT_REPLY;
        connection = device.host.connect(index, this);
        connection.send(
                Options.numbered(sequence).withClusterName(settings.cluster).as(MessageKind.PREINIT));
        timer.start(nanos(settings.connectMillis));
    }

    Connection connection() {
        return Objects.requireNonNull(connection);
    }

    private Options nextRequest() {
        return Options.numbered(++sequence);
    }

    private void onTimer() {
        switch (state) {
            case FAILED -> connect();
            case AWAITING_PREINIT_REPLY, AWAITING_INIT_REPLY -> disconnect("Connect timeout");
            case CONNECTED -> echo();
        }
    }

    private void echo() {
        timer.start(nanos(settings.heartbeatMillis));
        if (awaitsEcho) {
            disconnect("Server didn't send echo reply message on time");
            return;
        }
        awaitsEcho = true;
        askedNanos = device.timers.nowNanos();
        connection().send(Options.numbered(++echoes).as(MessageKind.ECHO_REQUEST));
        // With 2nodelms, qnetd does not correct a NACK that it sent while the two nodes were still merging (spec 80
        // §6.5).
        if (reporting != null
                && settings.algorithm == Algorithm.TWO_NODE_LMS
                && !device.isContested()
                && grant.stance() == Grant.Stance.WITHHELD) {
            reporting.sendMembership();
        }
    }

    void sendNews() {
        if (state != State.CONNECTED) {
            return;
        }
        if (reporting == null) {
            if (knowsKeepActive) {
                connection()
                        .send(nextRequest()
                                .with(Option.KEEP_ACTIVE, settings.keepsActive)
                                .as(MessageKind.SET_OPTION));
            }
            reporting = new Reporting(device.partition, connection(), this::nextRequest);
        }
        reporting.sendNews(device.heuristics.latest);
    }

    @Override
    public void onMessage(byte[] message) {
        try {
            MessageKind kind = Coded.find(MessageKind.class, Framing.kind(message))
                    .orElseThrow(() -> new Breach(
                            "Received unsupported message " + Framing.kind(message) + ". The server may not be a qnetd",
                            true));
            Options reply = Options.of(message);
            String defect = reply.defect();
            if (defect != null) {
                throw new Breach(defect, false);
            }
            handle(kind, reply);
        } catch (Breach breach) {
            disconnect(String.valueOf(breach.getMessage()));
            if (breach.isLasting && settings.algorithm != Algorithm.LMS && settings.servers.size() == 1) {
                device.host.fail();
            }
        }
    }

    private void handle(MessageKind kind, Options reply) throws Breach {
        Breach.unless(
                kind != MessageKind.SERVER_ERROR,
                "Received server error " + reply.number(Option.ERROR) + ". Disconnecting from server");
        int number = (int) reply.number(Option.SEQUENCE);
        boolean isExpected = switch (kind) {
            case PREINIT_REPLY -> state == State.AWAITING_PREINIT_REPLY && number == sequence;
            case INIT_REPLY -> state == State.AWAITING_INIT_REPLY && number == sequence;
            case ECHO_REPLY -> awaitsEcho && number == echoes;
            // A decision that other nodes caused can arrive before this node has sent its lists.
            case SET_OPTION_REPLY, NODE_LIST_REPLY, VOTE_INFO, HEURISTICS_CHANGE_REPLY -> state == State.CONNECTED;
            default -> false;
        };
        Breach.unless(isExpected, "Received unexpected " + kind.inLog() + " message. Disconnecting from server");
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

    private void onPreinitReply(Options reply) throws Breach {
        hasTls = Greeting.agreesOnTls(reply, settings.tls);
        if (hasTls) {
            connection().send(nextRequest().as(MessageKind.START_TLS));
            connection().startTls();
        }
        state = State.AWAITING_INIT_REPLY;
        askedNanos = device.timers.nowNanos();
        connection()
                .send(nextRequest()
                        .withAll(Option.SUPPORTED_MESSAGES, MessageKind.values())
                        .withAll(Option.SUPPORTED_OPTIONS, Option.values())
                        .with(Option.NODE_ID, settings.nodeId)
                        .with(Option.ALGORITHM, settings.algorithm)
                        .with(Option.HEARTBEAT, settings.heartbeatMillis)
                        .withTieBreaker(settings.tieBreaker)
                        .withRing(device.partition.ring)
                        .as(MessageKind.INIT));
    }

    private void onInitReply(Options reply) throws Breach {
        Greeting.requireAdmission(reply, settings, device.heuristics.plan.isOn());
        state = State.CONNECTED;
        knowsKeepActive = reply.lists(Option.SUPPORTED_OPTIONS, Option.KEEP_ACTIVE);
        connectedNanos = device.timers.nowNanos();
        lastComplaint = "";
        grant.onAnswered(askedNanos);
        timer.start(nanos(settings.heartbeatMillis));
        device.host.log(Level.INFO, "Connected to qnetd " + address);
        device.heuristics.run(HeuristicsRuns.Cause.CONNECT);
    }

    private void onEchoReply() {
        awaitsEcho = false;
        echoedNanos = OptionalLong.of(device.timers.nowNanos());
        grant.onAnswered(askedNanos);
        device.vote();
    }

    private void onVote(MessageKind kind, Options reply) throws Breach {
        Breach.unlessItHas(reply, Option.SEQUENCE, Option.VOTE, Option.RING_ID);
        Vote vote = reply.constant(Option.VOTE, Vote.class);
        device.host.log(Level.DEBUG, kind + " of " + address + " for ring " + reply.ring() + ": " + vote);
        grant.onVote(vote, reply.ring());
        // This must come first, because qnetd takes the confirmation as permission to give the vote to other nodes.
        device.vote();
        if (kind == MessageKind.VOTE_INFO) {
            connection().send(reply.reply().as(MessageKind.VOTE_INFO_REPLY));
        }
    }

    @Override
    public void onClosed(String failure) {
        disconnect((state == State.CONNECTED ? "Lost the connection to qnetd host. " : "Can't connect to qnetd host. ")
                + (failure.isEmpty() ? "The server closed the connection" : failure));
    }

    private void disconnect(String complaint) {
        device.host.log(complaint.equals(lastComplaint) ? Level.DEBUG : Level.ERROR, complaint + " (" + address + ')');
        lastComplaint = complaint;
        state = State.FAILED;
        grant.onDisconnected();
        device.vote();
        connection().close();
        connection = null;
        reporting = null;
        echoes = 0;
        awaitsEcho = false;
        echoedNanos = OptionalLong.empty();
        // The delay is random, because otherwise all clients of a restarted qnetd would connect at once.
        timer.start(nanos(settings.pollMillis()) / 1000 * (100 + device.random.nextInt(800)));
    }
}
