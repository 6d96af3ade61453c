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
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.TreeLock;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.x509.CertificateIssuer;
import org.quorate.management.x509.KeySource;
import org.quorate.management.x509.Pem;
import org.quorate.management.x509.SerialFile;

/**
 * Implements {@code pvecm rotate ca}. Every member can read all private keys in {@code /etc/pve}, so a new CA alone would not be enough.
 * The command also replaces the key and the certificate of each node, and the keys that sign logins.
 *
 * <p>All of these are files in {@code /etc/pve}, and nodes identify each other by the certificates stored there. One node can therefore
 * do the whole rotation, even while others are down. A repeated command replaces everything again.
 */
public final class CaRotation {
    private record NodeKey(Path certificate, CertificateIssuer.NodeNames names, KeyPair key) {}

    private final Machine machine;
    private final EtcPve etcPve;
    private final FileAccess files;

    public CaRotation(Machine machine) {
        this.machine = machine;
        this.etcPve = machine.etcPve();
        this.files = machine.files();
    }

    public void run(Operator operator) throws IOException {
        etcPve.requireQuorum();
        try (FileAccess.Lock _ = MachineLock.take(machine, operator)) {
            operator.tell("generating new keys");
            // This key takes seconds to generate, so that is done before the cluster-wide lock is taken.
            KeyPair caKey = machine.keys().generate(KeySource.Type.RSA_4096);
            try (TreeLock lock = TreeLock.take(machine, Certificates.LOCK, operator)) {
                List<NodeKey> nodes = generateNodeKeys(lock, operator);
                replaceCertificates(caKey, nodes, lock, operator);
                etcPve.write(
                        Certificates.WWW_KEY,
                        Pem.of(machine.keys().generate(KeySource.Type.RSA_2048).getPrivate()));
            }
            new Certificates(machine).replaceTicketKey(operator);
        } catch (IOException | GeneralSecurityException e) {
            throw new Refusal(
                    (e instanceof IOException failure ? Refusal.of(failure).text() : e.getMessage())
                            + "\nThe rotation is not finished. Run 'pvecm rotate ca' again.");
        }
        machine.logToCluster("rotated the cluster CA", operator);
        operator.tell("The cluster has a new CA, and all logins have ended. Clients must now trust " + Certificates.CA
                + " and the new fingerprints.");
        if (machine.hasPveproxy()) {
            operator.tell("Run 'systemctl restart pveproxy' on every node.");
        }
    }

    private List<NodeKey> generateNodeKeys(TreeLock lock, Operator operator)
            throws IOException, GeneralSecurityException {
        List<String> names = etcPve.isInCluster()
                ? etcPve.conf().nodes().stream().map(ListedNode::name).toList()
                : List.of(machine.name());
        List<NodeKey> nodes = new ArrayList<>();
        for (String node : names) {
            Path file = Certificates.nodeCertificate(node);
            Path served = new Certificates(machine).served(node);
            if (!served.equals(file)) {
                warnOfCustom(served, operator);
            }
            List<X509Certificate> chain = Pem.certificates(files.bytes(file));
            if (!chain.isEmpty() && !Certificates.isIssuedByCluster(chain.getFirst())) {
                warnOfCustom(file, operator);
                continue;
            }
            Optional<CertificateIssuer.NodeNames> identity =
                    chain.isEmpty() ? Optional.empty() : CertificateIssuer.NodeNames.of(node, chain.getFirst());
            if (identity.isPresent()) {
                lock.renew();
                nodes.add(new NodeKey(file, identity.get(), machine.keys().generate(KeySource.Type.RSA_2048)));
            } else {
                // Only the node itself knows its address and domain. Without this key, updatecerts generates a new one.
                files.deleteIfExists(Certificates.keyOf(file));
                operator.warn(file + " is missing or damaged; run 'pvecm updatecerts' on " + node);
            }
        }
        return nodes;
    }

    private static void warnOfCustom(Path certificate, Operator operator) {
        operator.warn(certificate
                + " is a custom certificate and stays. Every member could read its key, so replace both yourself.");
    }

    private void replaceCertificates(KeyPair caKey, List<NodeKey> nodes, TreeLock lock, Operator operator)
            throws IOException, GeneralSecurityException {
        CertificateIssuer issuer = new CertificateIssuer(machine.time(), machine.random()::nextLong);
        X509Certificate ca = issuer.ca(caKey);
        lock.renew();
        etcPve.write(Certificates.CA_KEY, Pem.of(caKey.getPrivate()));
        etcPve.write(Certificates.CA, Pem.of(ca));
        for (NodeKey node : nodes) {
            lock.renew();
            BigInteger serial = SerialFile.next(files.text(Certificates.SERIAL));
            etcPve.write(Certificates.SERIAL, SerialFile.text(serial));
            X509Certificate certificate = issuer.node(
                    node.names,
                    node.key.getPublic(),
                    serial,
                    Duration.ofDays(Certificates.NODE_DAYS),
                    ca,
                    caKey.getPrivate());
            // The agent loads a key when it sees a new certificate, so the key is written first.
            etcPve.write(Certificates.keyOf(node.certificate), Pem.of(node.key.getPrivate()));
            etcPve.write(node.certificate, Pem.of(certificate));
            operator.tell("issued a new certificate for " + node.names.name() + ", fingerprint "
                    + new Certificates(machine).fingerprint(node.names.name()));
        }
    }
}
