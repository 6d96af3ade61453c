package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.SuspectFirewallRule;
import org.quorate.host.StandardPaths;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.wire.TlsMode;

/** Examines the qnetd of this machine. */
final class QnetdProbe {

    private static final Path HOME = Path.of("/etc/corosync/qnetd");
    private static final int USUAL_PORT = 5403;

    /** The time that is reserved for the test connection, in case qnetd hangs. */
    private static final int CONNECTION_MS = 1000;

    private static final int FIREWALL_MS = 300;

    private QnetdProbe() {}

    /** Returns whether qnetd runs here or was set up here. Every machine with Quorate has the program. */
    static boolean isSetUp() {
        return Stream.of(HOME, Path.of("/run", QnetdFacts.UNIT)).anyMatch(Files::exists);
    }

    /**
     * Runs the probe.
     *
     * @param isNode whether this machine is also a cluster node. Its facts are then collected often, so the test
     *     connection leaves out TLS, which corosync's qnetd would log as an error each time.
     */
    static QnetdFacts read(boolean isNode, ProbeDeadline deadline) throws IOException {
        QdeviceUnitOptions options = QdeviceUnitOptions.of(QnetdFacts.UNIT);
        QdeviceAdvancedSettings defaults = QdeviceAdvancedSettings.ofServer();
        Path socket = Path.of(options.setting(defaults, "local_socket_file"));
        Path directory = Path.of(options.setting(defaults, "nss_db_dir"));
        QdeviceStatusQuery status = QdeviceStatusQuery.ask(
                socket, QnetdFacts.UNIT, "status", deadline.less(Math.min(CONNECTION_MS, deadline.leftMs() / 2)));
        boolean answers = status.daemon() == QdeviceFacts.Daemon.ANSWERS;
        Matcher listens = Pattern.compile("(.+):(\\d{1,5})")
                .matcher(
                        answers
                                ? QdeviceStatusQuery.value(status.text(), "QNetd address")
                                : options.option('l', "*") + ':' + options.option('p', Integer.toString(USUAL_PORT)));
        String address = listens.matches() ? listens.group(1) : "*";
        int port = listens.matches() ? Math.min(Integer.parseInt(listens.group(2)), 0xFFFF) : USUAL_PORT;
        boolean hasTls = answers
                ? !QdeviceStatusQuery.value(status.text(), "TLS").startsWith(TlsMode.UNSUPPORTED.toString())
                : !options.option('s', "on").equalsIgnoreCase("off");
        CertificateStoreProbe.Reading store = hasTls
                ? CertificateStoreProbe.read(directory, options.setting(defaults, "cert_nickname"), "T", deadline)
                : null;
        List<QnetdFacts.Cluster> clusters = answers ? clusters(socket, deadline) : List.of();
        String everywhere = options.line().matches(".*-[df]*6.*") ? "::1" : "127.0.0.1";
        InetAddress own = QnetdConnectionProbe.resolve(
                address.matches("\\*|::|0\\.0\\.0\\.0") ? everywhere : address, 0, deadline);
        QnetdProbeResult probe = QnetdConnectionProbe.run(
                new InetSocketAddress(own, port),
                "quorate-doctor",
                store == null || isNode ? null : store.authorities(),
                deadline.less(FIREWALL_MS));
        if (status.daemon() == QdeviceFacts.Daemon.SILENT && probe.outcome() == QnetdProbeResult.Outcome.ANSWERED) {
            throw new IOException("it answers on its port, but not on its control socket");
        }
        List<String> absent = absent(directory, clusters);
        boolean missesClients = (clusters.isEmpty() && (!isNode || !absent.isEmpty()))
                || clusters.stream().anyMatch(each -> !each.missing().isEmpty());
        String user = hasTls && (!answers || !isNode) ? user(deadline) : "";
        return new QnetdFacts(
                status.daemon(),
                address,
                port,
                probe,
                store == null ? null : store.facts(),
                user.isEmpty() ? "" : unreadable(directory, user),
                user,
                clusters.size(),
                clusters.stream()
                        .sorted(Comparator.comparing(QnetdFacts.Cluster::isWell))
                        .limit(QnetdFacts.MAX_CLUSTERS)
                        .toList(),
                absent,
                answers && missesClients ? rules(own, port, deadline) : List.of());
    }

    private static List<QnetdFacts.Cluster> clusters(Path socket, ProbeDeadline deadline) throws IOException {
        QdeviceStatusQuery list = QdeviceStatusQuery.ask(socket, QnetdFacts.UNIT, "list", deadline);
        if (list.daemon() != QdeviceFacts.Daemon.ANSWERS) {
            throw new IOException("qnetd did not list its clusters");
        }
        return list.clusters();
    }

    private static List<String> absent(Path store, List<QnetdFacts.Cluster> clusters) {
        Set<String> connected = clusters.stream().map(QnetdFacts.Cluster::name).collect(Collectors.toSet());
        return ProcAndSysFiles.names(store).stream()
                .filter(file -> file.matches("cluster-.+\\.crt"))
                .map(file -> file.substring("cluster-".length(), file.length() - ".crt".length()))
                .filter(name -> !connected.contains(name))
                .sorted()
                .limit(QnetdFacts.MAX_CLUSTERS)
                .toList();
    }

    private static List<SuspectFirewallRule> rules(InetAddress own, int port, ProbeDeadline deadline)
            throws IOException {
        return FirewallProbe.read(
                        List.of(NetworkPath.ofQnetd(own.getHostAddress(), own.getHostAddress(), port)), deadline)
                .stream()
                .filter(rule -> !rule.outgoing())
                .toList();
    }

    /** Returns the user of the unit, or an empty string for root. */
    private static String user(ProbeDeadline deadline) throws IOException {
        return Files.isDirectory(StandardPaths.SYSTEMD_MARKER)
                ? ProbeSubprocess.output(deadline, "systemctl", "show", "--value", "--property=User", QnetdFacts.UNIT)
                        .strip()
                        .replaceFirst("^root$", "")
                : "";
    }

    /** Judges by the modes, and takes the user to be in the group of the same name only, as the packages set it up. */
    static String unreadable(Path store, String user) throws IOException {
        for (Path file :
                List.of(store.resolveSibling(""), store, store.resolve("cert9.db"), store.resolve("key4.db"))) {
            if (Files.exists(file)) {
                PosixFileAttributes about = Files.readAttributes(file, PosixFileAttributes.class);
                String mode = PosixFilePermissions.toString(about.permissions());
                int others = about.group().getName().equals(user) ? 3 : 6;
                int start = about.owner().getName().equals(user) ? 0 : others;
                if (mode.charAt(about.isDirectory() ? start + 2 : start) == '-') {
                    return file + " belongs to " + about.owner().getName() + ':'
                            + about.group().getName() + " and has the mode " + mode;
                }
            }
        }
        return "";
    }
}
