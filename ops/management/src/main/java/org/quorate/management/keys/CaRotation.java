package org.quorate.management.keys;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.x509.CaSerialFile;
import org.quorate.management.x509.CertificateIssuer;
import org.quorate.management.x509.KeyPairSource;
import org.quorate.management.x509.Pem;

/**
 * Implements {@code pvecm rotate ca}. Every member can read all private keys in {@code /etc/pve}, so a new CA alone would not be enough.
 * The command also replaces the key and the certificate of each node, and the keys that sign logins.
 *
 * <p>All of these are files in {@code /etc/pve}, and nodes identify each other by the certificates stored there. One node can therefore
 * do the whole rotation, even while others are down. A repeated command replaces everything again.
 */
public final class CaRotation {
    private record NodeKey(Path certificate, CertificateIssuer.NodeNames names, KeyPair key) {}

    private final ManagedHost managedHost;
    private final EtcPve etcPve;
    private final FileAccess files;

    public CaRotation(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.etcPve = managedHost.etcPve();
        this.files = managedHost.files();
    }

    public void run(OperatorConsole operator) throws IOException {
        etcPve.requireWritable();
        RollingFile.requireNone(managedHost);
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator)) {
            operator.print("generating new keys");
            // This key takes seconds to generate, so that is done before the cluster-wide lock is taken.
            KeyPair caKey = managedHost.keys().generate(KeyPairSource.Type.RSA_4096);
            try (ClusterWideLock lock = ClusterWideLock.take(managedHost, ClusterCertificates.LOCK, operator)) {
                List<NodeKey> nodes = generateNodeKeys(lock, operator);
                replaceCertificates(caKey, nodes, lock, operator);
                etcPve.write(
                        ClusterCertificates.WWW_KEY,
                        Pem.of(managedHost
                                .keys()
                                .generate(KeyPairSource.Type.RSA_2048)
                                .getPrivate()));
            }
            new ClusterCertificates(managedHost).revokeLogins(operator);
        } catch (IOException | GeneralSecurityException e) {
            throw new OperationException(
                    (e instanceof IOException failure
                                    ? OperationException.of(failure).text()
                                    : e.getMessage()) + "\nThe rotation is not finished. Run 'pvecm rotate ca' again.");
        }
        managedHost.logToCluster("rotated the cluster CA", operator);
        operator.print("The cluster has a new CA, and all logins and join tokens are revoked. Clients must now trust "
                + ClusterCertificates.CA + " and the new fingerprints.");
        if (managedHost.hasPveproxy()) {
            operator.print("Run 'systemctl restart pveproxy' on every node.");
        }
    }

    private List<NodeKey> generateNodeKeys(ClusterWideLock lock, OperatorConsole operator)
            throws IOException, GeneralSecurityException {
        List<String> names = etcPve.isInCluster()
                ? etcPve.conf().nodes().stream().map(NodelistEntry::name).toList()
                : List.of(managedHost.name());
        List<NodeKey> nodes = new ArrayList<>();
        for (String node : names) {
            Path file = ClusterCertificates.nodeCertificate(node);
            Path served = new ClusterCertificates(managedHost).served(node);
            if (!served.equals(file)) {
                warnOfCustom(served, operator);
            }
            List<X509Certificate> chain = Pem.certificates(files.bytes(file));
            if (!chain.isEmpty() && !ClusterCertificates.isIssuedByCluster(chain.getFirst())) {
                warnOfCustom(file, operator);
                continue;
            }
            Optional<CertificateIssuer.NodeNames> identity =
                    chain.isEmpty() ? Optional.empty() : CertificateIssuer.NodeNames.of(node, chain.getFirst());
            if (identity.isPresent()) {
                lock.renew();
                nodes.add(new NodeKey(file, identity.get(), managedHost.keys().generate(KeyPairSource.Type.RSA_2048)));
            } else {
                // Only the node itself knows its address and domain. Without this key, updatecerts generates a new one.
                files.deleteIfExists(ClusterCertificates.keyOf(file));
                operator.warn(file + " is missing or damaged; run 'pvecm updatecerts' on " + node);
            }
        }
        return nodes;
    }

    private static void warnOfCustom(Path certificate, OperatorConsole operator) {
        operator.warn(certificate
                + " is a custom certificate and stays. Every member could read its key, so replace both yourself.");
    }

    private void replaceCertificates(KeyPair caKey, List<NodeKey> nodes, ClusterWideLock lock, OperatorConsole operator)
            throws IOException, GeneralSecurityException {
        CertificateIssuer issuer = new CertificateIssuer(managedHost.time(), managedHost.random()::nextLong);
        X509Certificate ca = issuer.ca(caKey);
        lock.renew();
        etcPve.write(ClusterCertificates.CA_KEY, Pem.of(caKey.getPrivate()));
        etcPve.write(ClusterCertificates.CA, Pem.of(ca));
        for (NodeKey node : nodes) {
            lock.renew();
            BigInteger serial = CaSerialFile.next(files.text(ClusterCertificates.SERIAL));
            etcPve.write(ClusterCertificates.SERIAL, CaSerialFile.text(serial));
            X509Certificate certificate = issuer.node(
                    node.names,
                    node.key.getPublic(),
                    serial,
                    Duration.ofDays(ClusterCertificates.NODE_DAYS),
                    ca,
                    caKey.getPrivate());
            // The agent loads a key when it sees a new certificate, so the key is written first.
            etcPve.write(ClusterCertificates.keyOf(node.certificate), Pem.of(node.key.getPrivate()));
            etcPve.write(node.certificate, Pem.of(certificate));
            operator.print("issued a new certificate for " + node.names.name() + ", fingerprint "
                    + new ClusterCertificates(managedHost).fingerprint(node.names.name()));
        }
    }
}
