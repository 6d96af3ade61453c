package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.status.OffConfirmationsJson;
import org.quorate.ha.store.PveStore;
import org.quorate.host.StandardPaths;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.x509.Pem;
import org.quorate.management.x509.PrivateKeys;
import org.quorate.services.votequorum.VotequorumInfo;

/**
 * A comparable snapshot of all machines of a cluster: files, {@code /etc/pve}, units and votes. Two runs of one
 * operation give equal states, because these are left out: {@code config_version}, backups, the serial number of the
 * CA, lock directories (they expire), empty directories other than those of nodes, timestamps in names, and the order
 * of ssh keys. A key counts as old or new, and a certificate by its subject and by whether it matches its key and the
 * CA. The timestamps of the HA status and the local records of rolling jobs are left out too.
 */
record ClusterState(Map<String, String> facts) {
    private static final Pattern VERSION = Pattern.compile("config_version: \\d+");
    private static final Pattern TIMESTAMP = Pattern.compile("\\d{10}");
    private static final Map<String, String> CERTIFICATES = new ConcurrentHashMap<>();

    /** @param old the contents of all files before the operation */
    static ClusterState of(FakeCluster cluster, Set<String> old) {
        Map<String, String> facts = new HashMap<>();
        for (FakeNode node : cluster.nodes) {
            facts.put(node.label + " services", services(node));
            // A removed node keeps the files that it had when its corosync exited, at whatever step that was.
            // QuorumChecker covers it.
            if (node.isOn && node.corosync == null && node.pmxcfs.isInClusterMode()) {
                continue;
            }
            addFiles(node.label, node.disk, old, facts);
            FakeFileEntry database = node.disk.get(FakePmxcfs.DATABASE);
            if (database != null) {
                addFiles(
                        node.label + " tree",
                        Objects.requireNonNull(database.tree()).entries(),
                        old,
                        facts);
            }
        }
        return new ClusterState(facts);
    }

    static Set<String> contents(FakeCluster cluster) {
        return cluster.nodes.stream()
                .flatMap(node -> node.disk.values().stream())
                .flatMap(entry -> entry.tree() == null ? Stream.of(entry) : entry.tree().entries().values().stream())
                .map(FakeFileEntry::content)
                .collect(Collectors.toSet());
    }

    private static String services(FakeNode node) {
        String text = node.hostName + ", on " + node.isOn + ", writable " + node.pmxcfs.isWritable() + ", cluster mode "
                + node.pmxcfs.isInClusterMode() + ", device " + node.units.isDeviceRunning() + ", HA manager "
                + node.ha.name();
        FakeCorosync corosync = node.corosync;
        if (corosync == null) {
            return text;
        }
        VotequorumInfo info = corosync.info(0);
        long inTree = ConfSummary.of(node.files.content(EtcPve.COROSYNC_CONF)).version();
        return text + ", ring "
                + corosync.ring.stream().map(member -> member.node.label).toList() + ", votes " + info.votes() + '/'
                + info.totalVotes() + '/' + info.highestExpected() + ", quorum " + info.quorum() + ", versions behind "
                + (inTree - corosync.version());
    }

    private static void addFiles(
            String place, NavigableMap<String, FakeFileEntry> entries, Set<String> old, Map<String, String> facts) {
        entries.forEach((path, entry) -> {
            boolean isNodeDirectory =
                    path.lastIndexOf('/') == "/etc/pve/nodes".length() && path.startsWith("/etc/pve/nodes/");
            if ((entry.type() != FileAccess.Type.DIRECTORY || isNodeDirectory)
                    && !path.endsWith(".sql.gz")
                    && !path.endsWith(".srl")
                    && !path.startsWith("/var/lib/quorate/rolling/")) {
                String name =
                        path.startsWith("/etc/pve/priv/removed-nodes/") || path.startsWith("/etc/pve/priv/damaged/")
                                ? TIMESTAMP.matcher(path).replaceAll("TIME")
                                : path;
                facts.put(place + ' ' + name, describe(path, entry.content(), entries, old));
            }
        });
    }

    private static String describe(String path, String content, Map<String, FakeFileEntry> entries, Set<String> old) {
        if (path.endsWith("corosync.conf")) {
            return VERSION.matcher(content).replaceFirst("");
        }
        if (path.endsWith(RollingFile.NAME)) {
            return RollingScenarios.parse(content, "").orElseThrow().summary();
        }
        if (path.endsWith(RollingFile.DETAILS.toString())) {
            return content.replaceFirst("\"id\":\"\\w+\"", "ID");
        }
        if (path.endsWith("/lrm_status") || path.endsWith(PveStore.MANAGER_STATUS)) {
            return TIMESTAMP.matcher(content).replaceAll("TIME");
        }
        if (path.endsWith(PveStore.CONFIRMATIONS)) {
            return OffConfirmationsJson.parse(content).keySet().toString();
        }
        if (path.contains("authorized_keys") || path.endsWith("known_hosts")) {
            return content.lines().sorted().collect(Collectors.joining("\n"));
        }
        String age = old.contains(content) ? "old" : "new";
        if (path.endsWith("/pve-ssl.pem")) {
            String key = contentOf(entries, path.replace(".pem", ".key"));
            String authority = contentOf(entries, "/etc/pve/pve-root-ca.pem");
            return age
                    + ' '
                    + CERTIFICATES.computeIfAbsent(
                            content + key + authority, _ -> describeCertificate(content, key, authority));
        }
        if (path.endsWith("/authkey.pub")) {
            String key = contentOf(entries, ClusterCertificates.TICKET_KEY.toString());
            return CERTIFICATES.computeIfAbsent(
                    content + key,
                    _ -> "fits its key: "
                            + PrivateKeys.readPair(key.getBytes(ISO_8859_1))
                                    .filter(pair ->
                                            Arrays.equals(Pem.of(pair.getPublic()), content.getBytes(ISO_8859_1)))
                                    .isPresent());
        }
        return content.startsWith("-----BEGIN") || path.startsWith(StandardPaths.AUTHKEY.toString()) ? age : content;
    }

    private static String contentOf(Map<String, FakeFileEntry> entries, String path) {
        FakeFileEntry entry = entries.get(path);
        return entry == null ? "" : entry.content();
    }

    private static String describeCertificate(String pem, String key, String authority) {
        X509Certificate certificate = Pem.certificates(pem.getBytes(ISO_8859_1)).getFirst();
        boolean fits = PrivateKeys.readPair(key.getBytes(ISO_8859_1))
                .filter(pair -> pair.getPublic().equals(certificate.getPublicKey()))
                .isPresent();
        boolean isSigned = Pem.certificates(authority.getBytes(ISO_8859_1)).stream()
                .anyMatch(issuer -> isSignedBy(certificate, issuer));
        return certificate.getSubjectX500Principal() + ", fits its key " + fits + ", signed by the CA " + isSigned;
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherIssuer) {
            return false;
        }
    }

    /** Returns a line for each fact that differs. */
    List<String> differencesFrom(ClusterState wanted) {
        Set<String> names = new TreeSet<>(facts.keySet());
        names.addAll(wanted.facts.keySet());
        return names.stream()
                .filter(name -> !Objects.equals(facts.get(name), wanted.facts.get(name)))
                .map(name -> name + " is " + facts.getOrDefault(name, "missing") + " instead of "
                        + wanted.facts.getOrDefault(name, "missing"))
                .toList();
    }
}
