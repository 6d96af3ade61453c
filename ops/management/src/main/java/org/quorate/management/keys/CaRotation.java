package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.x509.CertificateIssuer;
import org.quorate.management.x509.KeyPairSource;
import org.quorate.management.x509.Pem;
import org.quorate.management.x509.PrivateKeys;

/**
 * Implements {@code pvecm ca rotate}, which replaces the CA and the nodes' certificates, and {@code pvecm rotate ca}. Every member can read
 * all private keys in {@code /etc/pve}, so the second command also replaces the key of each node, and the keys that sign logins.
 *
 * <p>All of these are files in {@code /etc/pve}, and nodes identify each other by the certificates stored there. One node can therefore
 * do the whole rotation, even while others are down. A repeated command replaces everything again.
 */
public final class CaRotation {
    /** The private keys that a rotation replaces. */
    public enum Scope {
        CA_KEY,
        ALL_KEYS
    }

    private static final String RELOAD = "systemctl try-reload-or-restart pveproxy";

    private record NodeKey(Path certificate, CertificateIssuer.NodeNames names, KeyPair key) {}

    private final ManagedHost managedHost;
    private final EtcPve etcPve;
    private final FileAccess files;
    private final ClusterCertificates certificates;
    private final boolean replacesAllKeys;

    public CaRotation(ManagedHost managedHost, Scope scope) {
        this.managedHost = managedHost;
        this.etcPve = managedHost.etcPve();
        this.files = managedHost.files();
        this.certificates = new ClusterCertificates(managedHost);
        this.replacesAllKeys = scope == Scope.ALL_KEYS;
    }

    public void run(OperatorConsole operator) throws IOException {
        etcPve.requireWritable();
        RollingFile.requireNone(managedHost);
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
            operator.print("generating new keys");
            // This key takes seconds to generate, so that is done before the cluster-wide locks are taken.
            KeyPair caKey = managedHost.keys().generate(KeyPairSource.Type.RSA_4096);
            try (CaLock lock = CaLock.take(managedHost, operator)) {
                replaceCertificates(certificates.newAuthority(caKey), nodeKeys(lock, operator), lock, operator);
                if (replacesAllKeys) {
                    etcPve.write(ClusterCertificates.WWW_KEY, Pem.of(newKey().getPrivate()));
                }
            }
            if (replacesAllKeys) {
                certificates.revokeLogins(operator);
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new OperationException(
                    (e instanceof IOException failure
                                    ? OperationException.of(failure).text()
                                    : e.getMessage()) + "\nThe rotation is not finished. Run the same command again.");
        }
        managedHost.logToCluster("rotated the cluster CA", operator);
        operator.print("The cluster has a new CA, and "
                + (replacesAllKeys ? "all logins and join tokens are revoked" : "open join tokens no longer work")
                + ". Clients must now trust " + ClusterCertificates.CA + " and the new fingerprints.");
        if (managedHost.hasPveproxy()) {
            reloadProxies(operator);
        }
    }

    /** Until pveproxy serves its new certificate, the other nodes refuse to forward requests to it. */
    private void reloadProxies(OperatorConsole operator) throws IOException {
        etcPve.syncIfPossible();
        for (String node : nodeNames()) {
            List<String> shell = node.equals(managedHost.name())
                    ? List.of("sh", "-c")
                    : SshKeys.loginOn(etcPve.conf().requiredNode(node));
            if (!managedHost
                    .programs()
                    .succeeds(Stream.concat(shell.stream(), Stream.of(RELOAD)).toArray(String[]::new))) {
                operator.warn(
                        "cannot reload pveproxy on " + node + "; unless that node is off, run '" + RELOAD + "' there");
            }
        }
    }

    private List<String> nodeNames() throws IOException {
        return etcPve.isInCluster()
                ? etcPve.conf().nodes().stream().map(NodelistEntry::name).toList()
                : List.of(managedHost.name());
    }

    private KeyPair newKey() {
        return managedHost.keys().generate(KeyPairSource.Type.RSA_2048);
    }

    private List<NodeKey> nodeKeys(CaLock lock, OperatorConsole operator) throws IOException, GeneralSecurityException {
        List<NodeKey> nodes = new ArrayList<>();
        for (String node : nodeNames()) {
            Path file = ClusterCertificates.nodeCertificate(node);
            Path served = certificates.served(node);
            if (!served.equals(file)) {
                warnOfCustom(served, operator);
            }
            List<X509Certificate> chain = Pem.certificates(files.bytes(file));
            if (!chain.isEmpty() && certificates.isCustom(chain.getFirst())) {
                warnOfCustom(file, operator);
                continue;
            }
            Optional<CertificateIssuer.NodeNames> identity =
                    chain.isEmpty() ? Optional.empty() : CertificateIssuer.NodeNames.of(node, chain.getFirst());
            Path keyFile = ClusterCertificates.keyOf(file);
            lock.renew();
            Optional<KeyPair> key =
                    replacesAllKeys ? Optional.of(newKey()) : PrivateKeys.readPair(files.bytes(keyFile));
            if (identity.isPresent() && key.isPresent()) {
                nodes.add(new NodeKey(file, identity.get(), key.get()));
                continue;
            }
            if (replacesAllKeys) {
                // Only the node itself knows its address and domain. Without this key, updatecerts generates a new one.
                files.deleteIfExists(keyFile);
            }
            operator.warn(
                    (key.isPresent() ? file : keyFile) + " is missing or damaged; run 'pvecm updatecerts' on " + node);
        }
        return nodes;
    }

    private void warnOfCustom(Path certificate, OperatorConsole operator) {
        operator.warn(certificate + " is a custom certificate and stays."
                + (replacesAllKeys ? " Every member could read its key, so replace both yourself." : ""));
    }

    private void replaceCertificates(
            ClusterCertificates.Authority ca, List<NodeKey> nodes, CaLock lock, OperatorConsole operator)
            throws IOException, GeneralSecurityException {
        for (NodeKey node : nodes) {
            byte[] certificate = certificates.issue(node.names, node.key, ca, lock);
            if (replacesAllKeys) {
                // The agent loads a key when it sees a new certificate, so the key is written first.
                etcPve.write(ClusterCertificates.keyOf(node.certificate), Pem.of(node.key.getPrivate()));
            }
            etcPve.write(node.certificate, certificate);
            operator.print("issued a new certificate for " + node.names.name() + ", fingerprint "
                    + certificates.fingerprint(node.names.name()));
        }
        // The CA comes last. If it is an operator's, a repeated command needs it to recognize the remaining
        // certificates.
        lock.renew();
        etcPve.write(ClusterCertificates.CA_KEY, Pem.of(ca.key().getPrivate()));
        etcPve.write(ClusterCertificates.CA, Pem.of(ca.certificate()));
    }
}
