package org.quorate.qdevice.daemons;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.VoteTenure;
import org.quorate.base.WitnessRecord;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.connection.LibqbEndpoint;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.service.ConnectedCluster;
import org.quorate.client.service.QuorumDeviceSession;
import org.quorate.host.EventLogFile;
import org.quorate.host.ResidentCode;
import org.quorate.host.StandardPaths;
import org.quorate.host.VoteTenureFile;
import org.quorate.ipc.message.IpcMessage;
import org.quorate.ipc.message.VotequorumMessages;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.QdeviceProblemCodes;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.SettingValueParser;
import org.quorate.qdevice.daemons.certificates.CertificateEnrollment;
import org.quorate.qdevice.daemons.certificates.QdeviceCertificateStore;
import org.quorate.qdevice.daemons.certificates.QnetSocketIo;
import org.quorate.qdevice.daemons.certificates.QnetTlsContext;
import org.quorate.qdevice.daemons.process.QdeviceDaemonLog;
import org.quorate.qdevice.daemons.process.QdeviceDaemonRunner;
import org.quorate.qdevice.daemons.process.QdeviceEventLoop;
import org.quorate.qdevice.daemons.process.QnetTcpConnection;
import org.quorate.qdevice.device.QdeviceOutputs;
import org.quorate.qdevice.device.QdeviceSettings;
import org.quorate.qdevice.device.QdeviceStateMachine;
import org.quorate.qdevice.device.QdeviceStatusFormatter;
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.qdevice.wire.QnetNodeListEntry;
import org.quorate.qdevice.wire.TlsMode;

/** The corosync-qdevice daemon, which connects a {@link QdeviceStateMachine} to this machine's Quorate or corosync. */
public final class QdeviceDaemon implements QdeviceDaemonRunner.RunningDaemon, QdeviceOutputs {
    /** The call timeout is very long, because a ring may take arbitrarily long to form. */
    private static final ConnectOptions OPTIONS =
            ConnectOptions.DEFAULT.withReconnect(ReconnectPolicy.NEVER).withCallTimeout(Duration.ofDays(1));

    private final QdeviceEventLoop loop;
    private final QdeviceDaemonLog log;
    private final QdeviceSettings settings;
    private final VoteTenureFile tenureFile;
    private final List<AutoRenewingTlsContext> tls = new ArrayList<>();
    private final HeuristicsCommandRunner heuristics;
    private final QdeviceStateMachine qdeviceStateMachine;
    private final QdeviceCpgGroup group;
    private final QuorumDeviceSession votes;

    /** The code of the published problem of each qnetd that is not connected. */
    private final Map<Integer, String> disconnected = new HashMap<>();

    /** The servers whose certificate the current attempt has refused. The threads of the connections add to it. */
    private final Set<Integer> untrusted = ConcurrentHashMap.newKeySet();

    public QdeviceDaemon(QdeviceAdvancedSettings advanced, QdeviceEventLoop loop, QdeviceDaemonLog log)
            throws IOException, InvalidSettingException {
        this.loop = loop;
        this.log = log;
        String sockets = System.getenv(Cluster.SOCKETS_VARIABLE);
        NodeEndpoint engine = new LibqbEndpoint(
                        OPTIONS.connectTimeout(), sockets == null || sockets.isEmpty() ? null : sockets)
                .trusted();
        Cluster cluster = connect(engine);
        CmapConfigWatcher map = new CmapConfigWatcher(cluster.configuration());
        Map<String, String> values = map.read();
        configureLog(values);
        Path state = cluster.configuration()
                .get("system.state_dir")
                .map(value -> Path.of(value.text()))
                .orElse(StandardPaths.COROSYNC_STATE);
        if (Files.isDirectory(state)) {
            log.openEventLog(state.resolve(EventLogFile.QDEVICE_NAME));
        }
        settings = new QdeviceSettings(values, advanced);
        tenureFile = new VoteTenureFile(withoutLinks(Path.of(advanced.text("local_socket_file"))));
        heuristics = new HeuristicsCommandRunner(advanced, loop, log);
        qdeviceStateMachine = new QdeviceStateMachine(
                settings, values, this, loop.timers, RandomSource.seeded(new SecureRandom().nextLong()));
        for (int index = 0; settings.tls != TlsMode.UNSUPPORTED && index < settings.servers.size(); index++) {
            int server = index;
            tls.add(new AutoRenewingTlsContext(
                    QdeviceCertificateStore.of(advanced, server).store(),
                    advanced.text("net_nss_client_cert_nickname"),
                    false,
                    log,
                    () -> CertificateEnrollment.renew(settings, server)));
        }
        group = new QdeviceCpgGroup(qdeviceStateMachine, loop, this::onEngineLost);
        qdeviceStateMachine.onExpectedVotes(cluster.votes().local().expectedVotes());
        votes = new QuorumDeviceSession(
                engine,
                OPTIONS,
                advanced.text("votequorum_device_name"),
                advanced.isOn("master_wins"),
                event -> loop.execute(() -> onEvent(event)),
                this::onEngineLost);
        map.follow(changed -> loop.runAndWait(() -> reconfigure(changed)), this::onEngineLost);
        if (settings.servers.size() > 1) {
            group.join(cluster);
        }
        ResidentCode.lock(reason -> log.log(Level.NOTICE, reason));
        log.log(Level.INFO, "Qdevice ready to provide service");
    }

    /** The usual directory is in memory, but the link /var/run that leads there is on a disk, which may hang. */
    private static Path withoutLinks(Path file) throws IOException {
        Path directory = file.toAbsolutePath().resolveSibling("");
        return Files.isDirectory(directory) ? directory.toRealPath().resolve(file.getFileName()) : file;
    }

    private static Cluster connect(NodeEndpoint engine) {
        try {
            return new ConnectedCluster(engine, OPTIONS);
        } catch (ClusterException e) {
            throw new ClusterException("Failed to initialize the cmap API. " + e.getMessage(), e);
        }
    }

    private void configureLog(Map<String, String> values) {
        String debug =
                values.getOrDefault("logging.logger_subsys.QDEVICE.debug", values.getOrDefault("logging.debug", ""));
        log.configureDebug(SettingValueParser.isOn(debug) || debug.equals("trace"));
    }

    private void reconfigure(Map<String, String> values) {
        configureLog(values);
        if (!values.containsKey("quorum.device.model")) {
            log.log(Level.NOTICE, "The quorum device was removed from corosync.conf. Exiting");
            loop.stop(0);
            return;
        }
        try {
            // The heuristics may be gone. If they still fail, their next run says so.
            log.problems().clear(QdeviceProblemCodes.HEURISTICS_FAILED);
            qdeviceStateMachine.onConfiguration(values);
        } catch (InvalidSettingException e) {
            log.fatal(QdeviceProblemCodes.INVALID_SETTING, QdeviceDaemonLog.reason(e));
            fail();
        }
    }

    private void onEvent(IpcMessage event) {
        switch (event) {
            case VotequorumMessages.NodeListEvent ring ->
                qdeviceStateMachine.onRing(
                        ring.ringId(), IntStream.of(ring.nodes()).boxed().toList());
            case VotequorumMessages.QuorumEvent quorum ->
                qdeviceStateMachine.onQuorum(
                        quorum.quorate(),
                        quorum.nodes().stream()
                                .map(node -> new QnetNodeListEntry(node.nodeId(), 0, node.state()))
                                .toList());
            case VotequorumMessages.ExpectedVotesEvent expected ->
                qdeviceStateMachine.onExpectedVotes(expected.expectedVotes());
            default -> throw new IllegalArgumentException("not a votequorum event: " + event);
        }
    }

    private void onEngineLost(ClusterException cause) {
        log.fatal(QdeviceProblemCodes.COROSYNC_UNAVAILABLE, QdeviceDaemonLog.reason(cause));
        loop.stop(1);
    }

    @Override
    public QnetConnection connect(int server, QnetConnection.Receiver receiver) {
        untrusted.remove(server);
        QnetTcpConnection connection = new QnetTcpConnection(
                loop, plain -> secure(server, plain), settings.advanced.number("net_initial_msg_receive_size"));
        connection.start(
                () -> QnetSocketIo.connect(settings.servers.get(server), settings.ipVersion, settings.connectMillis),
                receiver);
        return connection;
    }

    private SSLSocket secure(int server, Socket plain) throws IOException {
        QnetTlsContext context = tls.get(server).current();
        try {
            return context.asClient(plain, settings.advanced.text("net_nss_qnetd_cn"));
        } catch (IOException failed) {
            if (QnetTlsContext.isUntrustedPeer(failed)) {
                untrusted.add(server);
            }
            throw failed;
        }
    }

    @Override
    public void poll(boolean castsVote, RingId ring) {
        votes.poll(castsVote, ring);
    }

    @Override
    public void onTenure(VoteTenure tenure) {
        try {
            tenureFile.write(tenure);
        } catch (IOException e) {
            log.log(
                    Level.WARNING,
                    "The tenure of the vote cannot be written, so HA may fail over later: "
                            + QdeviceDaemonLog.reason(e));
        }
    }

    @Override
    public void multicast(byte[] message) {
        group.send(message);
    }

    @Override
    public void runHeuristics(Map<String, String> commands, Consumer<HeuristicsResult> result) {
        heuristics.start(commands, result, failed -> {
            if (failed.isEmpty()) {
                log.problems().clear(QdeviceProblemCodes.HEURISTICS_FAILED);
            } else {
                // Only the name is published, because the command line may contain a password.
                log.problems()
                        .publish(
                                QdeviceProblemCodes.HEURISTICS_FAILED,
                                "the heuristics command '" + failed + "' has failed");
            }
        });
    }

    @Override
    public void abandonHeuristics() {
        heuristics.abandon();
    }

    @Override
    public void onDisconnected(int server, String code, String text) {
        withdraw(disconnected.put(server, code));
        boolean isUntrusted = code.equals(QdeviceProblemCodes.TLS_FAILED) && untrusted.contains(server);
        log.problems().publish(code, isUntrusted ? QdeviceProblemCodes.UNTRUSTED_CERTIFICATE : "", text);
    }

    @Override
    public void onConnected(int server) {
        withdraw(disconnected.remove(server));
    }

    private void withdraw(@Nullable String code) {
        if (code != null && !disconnected.containsValue(code)) {
            log.problems().clear(code);
        }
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
    public void remember(EventData data, String text) {
        log.remember(data, text);
    }

    @Override
    public Optional<String> answer(String command, boolean verbose, String cluster) {
        return command.equals("status")
                ? Optional.of(QdeviceStatusFormatter.of(qdeviceStateMachine, verbose, loop::date))
                : Optional.empty();
    }

    @Override
    public void askWitness(WitnessRecord.Request request, Consumer<Optional<WitnessRecord>> caller) {
        qdeviceStateMachine.askWitness(request, caller);
    }

    /** Withdraws the vote. That happens before the connections close, which they do when the process exits. */
    @Override
    public void close() {
        heuristics.killAll();
        try {
            votes.unregister();
        } catch (ClusterException e) {
            log.log(Level.WARNING, QdeviceDaemonLog.reason(e));
        }
    }
}
