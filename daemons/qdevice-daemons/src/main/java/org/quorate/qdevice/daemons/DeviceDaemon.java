package org.quorate.qdevice.daemons;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.log.Level;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.connection.Endpoint;
import org.quorate.client.connection.LibqbEndpoint;
import org.quorate.client.service.ConnectedCluster;
import org.quorate.client.service.DeviceSession;
import org.quorate.ipc.message.Message;
import org.quorate.ipc.message.VotequorumMessages;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.SettingText;
import org.quorate.qdevice.UnusableSetting;
import org.quorate.qdevice.daemons.certificates.Enrolment;
import org.quorate.qdevice.daemons.certificates.MessageStream;
import org.quorate.qdevice.daemons.certificates.NodeStore;
import org.quorate.qdevice.daemons.process.DaemonLife;
import org.quorate.qdevice.daemons.process.DaemonLog;
import org.quorate.qdevice.daemons.process.Loop;
import org.quorate.qdevice.daemons.process.TcpConnection;
import org.quorate.qdevice.device.Device;
import org.quorate.qdevice.device.DeviceHost;
import org.quorate.qdevice.device.DeviceSettings;
import org.quorate.qdevice.device.DeviceStatus;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.NodeInfo;
import org.quorate.qdevice.wire.TlsMode;

/** The corosync-qdevice daemon, which connects a {@link Device} to this machine's Quorate or corosync. */
public final class DeviceDaemon implements DaemonLife.Work, DeviceHost {
    /** The call timeout is very long, because a ring may take arbitrarily long to form. */
    private static final ConnectOptions OPTIONS =
            ConnectOptions.DEFAULT.withReconnect(ReconnectPolicy.NEVER).withCallTimeout(Duration.ofDays(1));

    private final Loop loop;
    private final DaemonLog log;
    private final DeviceSettings settings;
    private final List<RenewedTls> tls = new ArrayList<>();
    private final HeuristicsProcesses heuristics;
    private final Device device;
    private final DeviceGroup group;
    private final DeviceSession votes;

    public DeviceDaemon(AdvancedSettings advanced, Loop loop, DaemonLog log) throws IOException, UnusableSetting {
        this.loop = loop;
        this.log = log;
        String sockets = System.getenv(Cluster.SOCKETS_VARIABLE);
        Endpoint engine = new LibqbEndpoint(
                        OPTIONS.connectTimeout(), sockets == null || sockets.isEmpty() ? null : sockets)
                .trusted();
        Cluster cluster = connect(engine);
        EngineMap map = new EngineMap(cluster.configuration());
        Map<String, String> values = map.read();
        configureLog(values);
        settings = new DeviceSettings(values, advanced);
        heuristics = new HeuristicsProcesses(advanced, loop, log);
        device = new Device(settings, values, this, loop.timers, RandomSource.seeded(new SecureRandom().nextLong()));
        for (int index = 0; settings.tls != TlsMode.UNSUPPORTED && index < settings.servers.size(); index++) {
            int server = index;
            tls.add(new RenewedTls(
                    NodeStore.of(advanced, server).store(),
                    advanced.text("net_nss_client_cert_nickname"),
                    false,
                    log,
                    () -> Enrolment.renew(settings, server)));
        }
        group = new DeviceGroup(device, loop, this::onEngineLost);
        device.onExpectedVotes(cluster.votes().local().expectedVotes());
        votes = new DeviceSession(
                engine,
                OPTIONS,
                advanced.text("votequorum_device_name"),
                advanced.isOn("master_wins"),
                event -> loop.execute(() -> onEvent(event)),
                this::onEngineLost);
        map.follow(changed -> loop.tell(() -> reconfigure(changed)), this::onEngineLost);
        if (settings.servers.size() > 1) {
            group.join(cluster);
        }
        log.log(Level.INFO, "Qdevice ready to provide service");
    }

    private static Cluster connect(Endpoint engine) {
        try {
            return new ConnectedCluster(engine, OPTIONS);
        } catch (ClusterException e) {
            throw new ClusterException("Failed to initialize the cmap API. " + e.getMessage(), e);
        }
    }

    private void configureLog(Map<String, String> values) {
        String debug =
                values.getOrDefault("logging.logger_subsys.QDEVICE.debug", values.getOrDefault("logging.debug", ""));
        log.configureDebug(SettingText.isOn(debug) || debug.equals("trace"));
    }

    private void reconfigure(Map<String, String> values) {
        configureLog(values);
        if (!values.containsKey("quorum.device.model")) {
            log.log(Level.NOTICE, "The quorum device was removed from corosync.conf. Exiting");
            loop.stop(0);
            return;
        }
        try {
            device.onConfiguration(values);
        } catch (UnusableSetting e) {
            log.log(Level.CRIT, DaemonLog.reason(e));
            fail();
        }
    }

    private void onEvent(Message event) {
        switch (event) {
            case VotequorumMessages.NodeListEvent ring ->
                device.onRing(ring.ringId(), IntStream.of(ring.nodes()).boxed().toList());
            case VotequorumMessages.QuorumEvent quorum ->
                device.onQuorum(
                        quorum.quorate(),
                        quorum.nodes().stream()
                                .map(node -> new NodeInfo(node.nodeId(), 0, node.state()))
                                .toList());
            case VotequorumMessages.ExpectedVotesEvent expected -> device.onExpectedVotes(expected.expectedVotes());
            default -> throw new IllegalArgumentException("not a votequorum event: " + event);
        }
    }

    private void onEngineLost(ClusterException cause) {
        log.log(Level.CRIT, DaemonLog.reason(cause));
        loop.stop(1);
    }

    @Override
    public Connection connect(int server, Connection.Receiver receiver) {
        TcpConnection connection = new TcpConnection(
                loop,
                plain -> tls.get(server).current().asClient(plain, settings.advanced.text("net_nss_qnetd_cn")),
                settings.advanced.number("net_initial_msg_receive_size"));
        connection.start(
                () -> MessageStream.connect(settings.servers.get(server), settings.ipVersion, settings.connectMillis),
                receiver);
        return connection;
    }

    @Override
    public void poll(boolean castsVote, RingId ring) {
        votes.poll(castsVote, ring);
    }

    @Override
    public void multicast(byte[] message) {
        group.send(message);
    }

    @Override
    public void runHeuristics(Map<String, String> commands, Consumer<Heuristics> result) {
        heuristics.start(commands, result);
    }

    @Override
    public void abandonHeuristics() {
        heuristics.abandon();
    }

    @Override
    public void fail() {
        loop.stop(1);
    }

    @Override
    public void log(Level level, String text) {
        log.log(level, text);
    }

    @Override
    public Optional<String> answer(String command, boolean verbose, String cluster) {
        return command.equals("status") ? Optional.of(DeviceStatus.of(device, verbose, loop::date)) : Optional.empty();
    }

    /** Withdraws the vote. That happens before the connections close, which they do when the process exits. */
    @Override
    public void close() {
        heuristics.killAll();
        try {
            votes.unregister();
        } catch (ClusterException e) {
            log.log(Level.WARNING, DaemonLog.reason(e));
        }
    }
}
