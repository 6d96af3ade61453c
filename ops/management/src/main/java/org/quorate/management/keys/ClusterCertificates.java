package org.quorate.management.keys;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.host.ApiClient;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.x509.CaSerialFile;
import org.quorate.management.x509.CertificateIssuer;
import org.quorate.management.x509.KeyPairSource;
import org.quorate.management.x509.Pem;
import org.quorate.management.x509.PrivateKeys;

/**
 * Manages the cluster CA, the node certificates and the keys that sign login tickets (spec 70 §1.9). The caller must
 * hold the {@link LocalOperationLock}.
 */
public final class ClusterCertificates {
    public static final Path TICKET_KEY = EtcPve.PRIVATE.resolve("authkey.key");
    private static final Path TICKET_PUBLIC_KEY = EtcPve.ROOT.resolve("authkey.pub");
    static final Path PREVIOUS_TICKET_KEY = EtcPve.ROOT.resolve("authkey.pub.old");
    static final Path WWW_KEY = EtcPve.ROOT.resolve("pve-www.key");
    static final Path CA_KEY = EtcPve.PRIVATE.resolve("pve-root-ca.key");
    static final Path CA = EtcPve.ROOT.resolve("pve-root-ca.pem");
    static final Path SERIAL = EtcPve.PRIVATE.resolve("pve-root-ca.srl");
    private static final Path DAMAGED = EtcPve.PRIVATE.resolve("damaged");

    /** The files that a node does not keep when it leaves the cluster. */
    public static final List<Path> OF_THE_CLUSTER =
            List.of(TICKET_KEY, TICKET_PUBLIC_KEY, PREVIOUS_TICKET_KEY, WWW_KEY, CA_KEY, CA, SERIAL, DAMAGED);

    /** The cluster-wide lock of the ticket keys. It is also a part of the {@link CaLock}. */
    static final String LOCK = "authkey";

    public static final String MISMATCH_PROBLEM = CA + " does not match its key, " + CA_KEY;
    public static final String MISMATCH_REMEDY =
            "If a rotation was interrupted, run it again. Otherwise restore the file, or run 'pvecm ca rotate'.";
    private static final String MISMATCH = MISMATCH_PROBLEM + ". " + MISMATCH_REMEDY;

    private static final int NODE_DAYS = 730;
    private static final int CA_RENEWAL_DAYS = 732;
    private static final int LEAST_DAYS_LEFT = 14;

    /** The CA's key, and the certificate that belongs to it. */
    record Authority(KeyPair key, X509Certificate certificate) {}

    private final ManagedHost managedHost;
    private final FileAccess files;

    public ClusterCertificates(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /**
     * Returns the path of the certificate that a node presents on port 8006. An operator's custom certificate takes
     * precedence. The key is in the same directory.
     */
    public Path served(String node) throws IOException {
        Path own = customCertificate(node);
        return files.exists(own) ? own : nodeCertificate(node);
    }

    /** Returns where the operator may put a certificate, which is then served in place of the cluster's. */
    public static Path customCertificate(String node) {
        return EtcPve.NODES.resolve(node).resolve("pveproxy-ssl.pem");
    }

    public static Path nodeCertificate(String node) {
        return EtcPve.NODES.resolve(node).resolve("pve-ssl.pem");
    }

    private static boolean isIssuedByCluster(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().getName().contains("O=" + CertificateIssuer.CA_ORGANIZATION);
    }

    /**
     * Returns whether the operator has made a node's certificate. If the CA is the operator's too, only the subject tells
     * such a certificate from those that the cluster has signed with that CA.
     */
    boolean isCustom(X509Certificate certificate) throws IOException {
        return !isIssuedByCluster(certificate)
                && !(certificate.getSubjectX500Principal().getName().contains("OU=" + CertificateIssuer.NODE_UNIT)
                        && isSignedByCa(certificate));
    }

    public static Path keyOf(Path certificate) {
        return Path.of(certificate.toString().replaceFirst("\\.pem$", ".key"));
    }

    public String fingerprint(String node) throws IOException {
        List<X509Certificate> chain = Pem.certificates(files.bytes(served(node)));
        if (chain.isEmpty()) {
            throw new OperationException(served(node) + " is missing or damaged; run 'pvecm updatecerts' on " + node);
        }
        return ApiClient.fingerprint(chain.getFirst());
    }

    /**
     * Generates the keys and certificates that are missing or damaged, and renews the CA and this node's certificate
     * if they are due.
     *
     * @param force whether to reissue this node's certificate in any case
     */
    public void update(boolean force, OperatorConsole operator) throws IOException {
        update(force, managedHost.etcPve().conf(), operator);
    }

    /** Does the same for a corosync.conf that need not be written yet. */
    public void update(boolean force, EditableCorosyncConf conf, OperatorConsole operator) throws IOException {
        List<IpAddress> listened = listenedAddresses(conf);
        String node = managedHost.name();
        managedHost.etcPve().makeNodeDirectories(node);
        try (CaLock lock = CaLock.take(managedHost, operator)) {
            ensureTicketKeys(operator);
            ensureKey(WWW_KEY, KeyPairSource.Type.RSA_2048, operator);
            ensureAuthority(lock, operator);
            Path file = nodeCertificate(node);
            KeyPair key = ensureKey(keyOf(file), KeyPairSource.Type.RSA_2048, operator);
            X509Certificate present = fitting(file, key);
            if (force || present == null || isStale(present, listened)) {
                Authority authority = authority().orElseThrow(() -> new OperationException(MISMATCH));
                managedHost.etcPve().write(file, issue(ownNames(listened), key, authority, lock));
            } else if (hasMismatchedCa()) {
                operator.warn(MISMATCH);
            }
        } catch (GeneralSecurityException e) {
            throw cannotSign(e);
        }
    }

    private static OperationException cannotSign(GeneralSecurityException e) {
        return new OperationException("cannot sign a certificate with " + CA_KEY + ": " + e.getMessage());
    }

    /** Returns whether {@link #renewCa} has something to do. It is false on Proxmox VE, whose daily update has that job. */
    public boolean needsCaRenewal() throws IOException {
        return !managedHost.hasPveproxy()
                && ca().filter(this::isDue).isPresent()
                && authority().isPresent();
    }

    /** Renews the CA if it is due. Its key and its subject stay, and so do the nodes' certificates and their fingerprints. */
    public void renewCa(OperatorConsole operator) throws IOException {
        try (CaLock lock = CaLock.take(managedHost, operator)) {
            renewIfDue(lock, operator);
        } catch (GeneralSecurityException e) {
            throw cannotSign(e);
        }
    }

    /**
     * Returns whether this node's certificate is from the cluster's CA, and expires soon or lacks an address. It is false on Proxmox VE,
     * which renews certificates itself, and must restart pveproxy for that.
     *
     * @throws OperationException if the CA expires soon, because it could not be renewed
     */
    public boolean needsRenewal() throws IOException {
        List<X509Certificate> own = Pem.certificates(files.bytes(nodeCertificate(managedHost.name())));
        X509Certificate ca = ca().orElse(null);
        if (managedHost.hasPveproxy() || own.isEmpty() || ca == null || !isIssuedByCluster(own.getFirst())) {
            return false;
        }
        if (daysLeft(ca) < 2 * LEAST_DAYS_LEFT) {
            throw new OperationException(
                    "the cluster's CA expires at " + ca.getNotAfter().toInstant() + "; run 'pvecm rotate ca'");
        }
        return daysLeft(own.getFirst()) < LEAST_DAYS_LEFT
                || lacksAddress(
                        own.getFirst(), listenedAddresses(managedHost.etcPve().conf()));
    }

    /** Returns the addresses that quorate-api listens on, other than the loopback addresses. Proxmox VE names only one of them. */
    private List<IpAddress> listenedAddresses(EditableCorosyncConf conf) throws IOException {
        if (managedHost.hasPveproxy()) {
            return List.of();
        }
        List<IpAddress> addresses = new ArrayList<>(
                managedHost.addressOf(managedHost.name()).stream().toList());
        conf.node(managedHost.name())
                .ifPresent(own -> own.addresses()
                        .values()
                        .forEach(host -> managedHost.resolve(host).ifPresent(addresses::add)));
        addresses.addAll(managedHost.apiSettings().listen());
        return addresses.stream()
                .filter(address -> !address.isLoopback())
                .map(address -> IpAddress.ofBytes(address.toBytes()))
                .toList();
    }

    private boolean lacksAddress(X509Certificate certificate, List<IpAddress> addresses) throws IOException {
        try {
            return !CertificateIssuer.NodeNames.of(managedHost.name(), certificate)
                    .map(CertificateIssuer.NodeNames::addresses)
                    .orElse(List.of())
                    .containsAll(addresses);
        } catch (GeneralSecurityException unreadableNames) {
            return true;
        }
    }

    /** Replaces the ticket key. This invalidates all logins, and prevents a removed node from issuing new tickets. */
    public void replaceTicketKey(OperatorConsole operator) throws IOException {
        try (ClusterWideLock _ = ClusterWideLock.take(managedHost, LOCK, operator)) {
            // The previous key counts for two hours after the ticket key was written.
            files.deleteIfExists(PREVIOUS_TICKET_KEY);
            managedHost
                    .etcPve()
                    .write(
                            TICKET_KEY,
                            Pem.of(managedHost
                                    .keys()
                                    .generate(KeyPairSource.Type.RSA_2048)
                                    .getPrivate()));
            ensureTicketKeys(operator);
        }
    }

    /** Invalidates all tickets and all unused join tokens. Either of them is enough to obtain the authkey. */
    public void revokeLogins(OperatorConsole operator) throws IOException {
        replaceTicketKey(operator);
        files.deleteTree(JoinToken.DIRECTORY);
        files.deleteTree(JoinToken.KEYS);
    }

    private void ensureTicketKeys(OperatorConsole operator) throws IOException {
        byte[] half = Pem.of(
                ensureKey(TICKET_KEY, KeyPairSource.Type.RSA_2048, operator).getPublic());
        if (!Arrays.equals(half, files.bytes(TICKET_PUBLIC_KEY))) {
            managedHost.etcPve().write(TICKET_PUBLIC_KEY, half);
        }
    }

    private KeyPair ensureKey(Path file, KeyPairSource.Type type, OperatorConsole operator) throws IOException {
        Optional<KeyPair> present = PrivateKeys.readPair(files.bytes(file));
        if (present.isPresent()) {
            return present.get();
        }
        KeyPair key = managedHost.keys().generate(type);
        keepAside(file, "is empty or damaged", operator);
        managedHost.etcPve().write(file, Pem.of(key.getPrivate()));
        return key;
    }

    private Optional<X509Certificate> ca() throws IOException {
        return Pem.certificates(files.bytes(CA)).stream().findFirst();
    }

    /**
     * Returns whether the CA's key and certificate are intact, but do not belong together. Nothing is signed or replaced
     * then, because a stalled rotation, or an operator who installs a CA, may be about to write the second file.
     */
    public boolean hasMismatchedCa() throws IOException {
        KeyPair key = PrivateKeys.readPair(files.bytes(CA_KEY)).orElse(null);
        return key != null && ca().isPresent() && fitting(CA, key) == null;
    }

    /** Returns nothing unless the CA's key and certificate are intact and belong together. */
    private Optional<Authority> authority() throws IOException {
        KeyPair key = PrivateKeys.readPair(files.bytes(CA_KEY)).orElse(null);
        return key == null
                ? Optional.empty()
                : Optional.ofNullable(fitting(CA, key)).map(ca -> new Authority(key, ca));
    }

    private void ensureAuthority(CaLock lock, OperatorConsole operator) throws IOException, GeneralSecurityException {
        if (authority().isPresent() || hasMismatchedCa()) {
            renewIfDue(lock, operator);
            return;
        }
        lock.renew();
        keepAside(CA, "is damaged or has lost its key, so the other nodes also need 'pvecm updatecerts'", operator);
        // Otherwise an interruption after the new key would leave a mismatch.
        files.deleteIfExists(CA);
        KeyPair key = ensureKey(CA_KEY, KeyPairSource.Type.RSA_4096, operator);
        lock.renew();
        managedHost.etcPve().write(CA, Pem.of(newAuthority(key).certificate));
    }

    Authority newAuthority(KeyPair key) throws GeneralSecurityException {
        return new Authority(key, issuer().ca(key));
    }

    /** An intermediate CA is never due, because a signature of its own would cut it off from the operator's root. */
    private boolean isDue(X509Certificate ca) {
        return (daysLeft(ca) < CA_RENEWAL_DAYS || ca.getKeyUsage() == null) && isSignedBy(ca, ca);
    }

    private void renewIfDue(CaLock lock, OperatorConsole operator) throws IOException, GeneralSecurityException {
        Authority present = authority().orElse(null);
        if (present == null || !isDue(present.certificate)) {
            return;
        }
        X509Certificate renewed = issuer().renewedCa(present.certificate, present.key.getPrivate());
        lock.renew();
        managedHost.etcPve().write(CA, Pem.withFirst(renewed, files.text(CA)));
        operator.print("renewed the cluster's CA; give the new " + CA + " to the clients that trust it");
    }

    private boolean isSignedByCa(X509Certificate certificate) throws IOException {
        return ca().filter(ca -> isSignedBy(certificate, ca)).isPresent();
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate ca) {
        try {
            certificate.verify(ca.getPublicKey());
            return certificate.getIssuerX500Principal().equals(ca.getSubjectX500Principal());
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    /** The issuer is created on demand, because that loads Bouncy Castle. */
    private CertificateIssuer issuer() {
        return new CertificateIssuer(managedHost.time(), managedHost.random()::nextLong);
    }

    private void keepAside(Path file, String fault, OperatorConsole operator) throws IOException {
        if (files.exists(file)) {
            Path kept = DAMAGED.resolve(
                    file.getFileName() + "." + managedHost.time().instant().getEpochSecond());
            managedHost.etcPve().write(kept, files.read(file));
            operator.warn(file + " " + fault + "; generating a new one, and keeping the old one as " + kept);
        }
    }

    private @Nullable X509Certificate fitting(Path certificate, KeyPair key) throws IOException {
        List<X509Certificate> chain = Pem.certificates(files.bytes(certificate));
        return !chain.isEmpty()
                        && Arrays.equals(
                                chain.getFirst().getPublicKey().getEncoded(),
                                key.getPublic().getEncoded())
                ? chain.getFirst()
                : null;
    }

    /**
     * Returns whether a node certificate was issued by an earlier cluster CA, expires soon or lacks an address. A certificate that the
     * operator obtained from another CA is never stale.
     */
    private boolean isStale(X509Certificate present, List<IpAddress> addresses) throws IOException {
        return isIssuedByCluster(present)
                && (!isSignedByCa(present) || daysLeft(present) < LEAST_DAYS_LEFT || lacksAddress(present, addresses));
    }

    private long daysLeft(X509Certificate certificate) {
        return Duration.between(
                        managedHost.time().instant(), certificate.getNotAfter().toInstant())
                .toDays();
    }

    private CertificateIssuer.NodeNames ownNames(List<IpAddress> listened) throws IOException {
        String node = managedHost.name();
        Matcher search = Pattern.compile("(?m)^(?:search|domain)[ \t]+([a-zA-Z0-9][a-zA-Z0-9.-]*[a-zA-Z0-9])")
                .matcher(files.text(Path.of("/etc/resolv.conf")));
        return new CertificateIssuer.NodeNames(
                node,
                search.find() ? node + '.' + search.group(1) : node,
                Stream.concat(Stream.of(managedHost.address()), listened.stream())
                        .distinct()
                        .toList());
    }

    /** Returns a new certificate of a node in PEM, and records its serial number. */
    byte[] issue(CertificateIssuer.NodeNames names, KeyPair key, Authority authority, CaLock lock)
            throws IOException, GeneralSecurityException {
        long days = daysLeft(authority.certificate);
        if (days < LEAST_DAYS_LEFT) {
            throw new OperationException("CA expires in less than 2 weeks, unable to generate certificate.");
        }
        lock.renew();
        BigInteger serial = CaSerialFile.next(files.text(SERIAL));
        managedHost.etcPve().write(SERIAL, CaSerialFile.text(serial));
        Duration validity = Duration.ofDays(Math.min(days - 2, NODE_DAYS));
        return Pem.of(issuer().node(
                        names, key.getPublic(), serial, validity, authority.certificate, authority.key.getPrivate()));
    }
}
