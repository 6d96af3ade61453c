package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.CertificateFacts;
import org.quorate.diagnosis.fact.CertificateStoreFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdConnectionFacts;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.SuspectFirewallRule;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.host.StandardPaths;
import org.quorate.qdevice.QdeviceAdvancedSettings;

/** Asks this node's QDevice about each qnetd, reads its certificates, and tests each server to which it has no connection. */
final class QdeviceProbe {
    private static final int USUAL_PORT = 5403;
    private static final QdeviceAdvancedSettings DEFAULTS = QdeviceAdvancedSettings.ofDevice();

    /** The time that is reserved for a test connection, in case the QDevice or the name service hangs. */
    private static final int CONNECTION_MS = 1100;

    /** The time that is reserved for reading the firewall rules. */
    private static final int FIREWALL_MS = 350;

    private final CorosyncSettings settings;
    private final ProbeDeadline deadline;
    private final QdeviceUnitOptions options = QdeviceUnitOptions.of(SystemdUnitFacts.DEVICE);

    private QdeviceProbe(CorosyncSettings settings, ProbeDeadline deadline) {
        this.settings = settings;
        this.deadline = deadline;
    }

    static QdeviceFacts read(CorosyncSettings settings, ProbeDeadline deadline) throws IOException {
        return new QdeviceProbe(settings, deadline).read();
    }

    private QdeviceFacts read() throws IOException {
        QdeviceStatusQuery status = QdeviceStatusQuery.ask(
                Path.of(options.setting(DEFAULTS, "local_socket_file")),
                SystemdUnitFacts.DEVICE,
                "status",
                deadline.less(Math.min(CONNECTION_MS, deadline.leftMs() / 2)));
        List<QnetdConnectionFacts.Session> sessions = status.sessions();
        List<Future<QnetdConnectionFacts>> pending = IntStream.range(
                        0, settings.text("quorum.device.net.second_host").isEmpty() ? 1 : 2)
                .mapToObj(index -> ProbeDeadline.begin(
                        "qnetd", () -> server(index, index < sessions.size() ? sessions.get(index) : null)))
                .toList();
        List<QnetdConnectionFacts> servers = new ArrayList<>();
        for (Future<QnetdConnectionFacts> each : pending) {
            servers.add(deadline.await(each));
        }
        QnetdConnectionFacts first = servers.getFirst();
        QnetdProbeResult probe = first.probe();
        return new QdeviceFacts(
                first.host(),
                first.port(),
                probe != null && probe.outcome() != null && probe.outcome().isBeforeTcp() ? probe.detail() : "",
                servers.stream()
                        .flatMap(each -> Stream.ofNullable(each.store()))
                        .flatMap(store -> Stream.ofNullable(store.own()))
                        .mapToLong(CertificateFacts::endsMs)
                        .min()
                        .orElse(0),
                status.daemon(),
                Files.exists(StandardPaths.QDEVICE_HOME.resolve("from-cluster")),
                QdeviceStatusQuery.value(status.text(), "Heuristics result").startsWith("Fail"),
                servers);
    }

    private QnetdConnectionFacts server(int index, QnetdConnectionFacts.@Nullable Session session) throws IOException {
        String prefix = "quorum.device.net." + (index == 0 ? "" : "second_");
        String host = settings.text(prefix + "host");
        long given = settings.number(prefix + "port");
        int port = given < 1 || given > 0xFFFF ? USUAL_PORT : (int) given;
        CertificateStoreProbe.Reading reading = settings.isQdeviceTlsOff()
                ? null
                : CertificateStoreProbe.read(
                        Path.of(Path.of(options.setting(DEFAULTS, "net_nss_db_dir")) + (index == 0 ? "" : "2")),
                        options.setting(DEFAULTS, "net_nss_client_cert_nickname"),
                        "C",
                        deadline);
        CertificateStoreFacts store = reading == null ? null : reading.facts();
        if (host.isEmpty()
                || (session != null && session.connected() && session.server().equals(host + ':' + port))) {
            return new QnetdConnectionFacts(
                    host, port, IpAddress.parse(host) == null ? "" : host, session, null, store, List.of());
        }
        if (!deadline.less(FIREWALL_MS).isConclusive()) {
            throw new ProbeDeadline.DeadlineExceededException();
        }
        InetAddress address;
        try {
            address = QnetdConnectionProbe.resolve(
                    host, settings.number("quorum.device.net.force_ip_version"), deadline.less(FIREWALL_MS));
        } catch (IOException failed) {
            QnetdProbeResult unresolved = new QnetdProbeResult(
                    QnetdProbeResult.Outcome.UNRESOLVED,
                    "the host name does not resolve (" + failed.getMessage() + ')',
                    "",
                    "",
                    false,
                    null);
            return new QnetdConnectionFacts(host, port, "", session, unresolved, store, List.of());
        }
        QnetdProbeResult probe = QnetdConnectionProbe.run(
                new InetSocketAddress(address, port),
                settings.text("totem.cluster_name"),
                reading == null ? null : reading.authorities(),
                deadline.less(FIREWALL_MS));
        return new QnetdConnectionFacts(
                host, port, address.getHostAddress(), session, probe, store, rules(probe, address, port));
    }

    private List<SuspectFirewallRule> rules(QnetdProbeResult probe, InetAddress server, int port) {
        if (probe.source().isEmpty()
                || probe.outcome() == null
                || !probe.outcome().isBeforeTcp()) {
            return List.of();
        }
        try {
            return FirewallProbe.read(
                            List.of(NetworkPath.ofQnetd(probe.source(), server.getHostAddress(), port)),
                            deadline.less(50))
                    .stream()
                    .filter(SuspectFirewallRule::outgoing)
                    .toList();
        } catch (IOException unreadable) {
            // The failed connection is reported without a suspect, and its advice names the firewalls.
            return List.of();
        }
    }
}
