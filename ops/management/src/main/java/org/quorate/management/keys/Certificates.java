package org.quorate.management.keys;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.host.TreeLock;

/** The cluster's authority, the certificates of its nodes and the keys of its logins (spec 70 §1.9). For who has the {@link MachineLock}. */
public final class Certificates {
    public static final Path TICKET_KEY = EtcPve.PRIVATE.resolve("authkey.key");
    private static final Path TICKET_PUBLIC_KEY = EtcPve.ROOT.resolve("authkey.pub");
    private static final Path WWW_KEY = EtcPve.ROOT.resolve("pve-www.key");
    private static final Path CA_KEY = EtcPve.PRIVATE.resolve("pve-root-ca.key");
    private static final Path CA = EtcPve.ROOT.resolve("pve-root-ca.pem");
    private static final Path SERIAL = EtcPve.PRIVATE.resolve("pve-root-ca.srl");
    private static final Path DAMAGED = EtcPve.PRIVATE.resolve("damaged");

    /** What a node that leaves the cluster does not keep. */
    public static final List<Path> OF_THE_CLUSTER =
            List.of(TICKET_KEY, TICKET_PUBLIC_KEY, WWW_KEY, CA_KEY, CA, SERIAL, DAMAGED);

    private static final int KEY_BITS = 2048;
    private static final int CA_KEY_BITS = 4096;
    private static final int CA_DAYS = 3650;
    private static final int NODE_DAYS = 730;
    private static final int LEAST_DAYS_LEFT = 14;

    private final Operator operator;

    public Certificates(Operator operator) {
        this.operator = operator;
    }

    /** The certificate that a node shows on port 8006: the operator's own, if there is one. Its key is beside it. */
    public static Path served(String node) {
        Path own = EtcPve.NODES.resolve(node).resolve("pveproxy-ssl.pem");
        return Files.exists(own) ? own : own.resolveSibling("pve-ssl.pem");
    }

    public static Path keyOf(Path certificate) {
        return Path.of(certificate.toString().replaceFirst("\\.pem$", ".key"));
    }

    public static String fingerprint(String node) throws IOException {
        List<X509Certificate> chain = Openssl.chain(served(node));
        if (chain.isEmpty()) {
            throw new Refusal(served(node) + " is missing or damaged; run 'pvecm updatecerts' on " + node);
        }
        return fingerprint(chain.getFirst());
    }

    /** SHA-256, as {@code 0B:30:…}. */
    public static String fingerprint(X509Certificate certificate) {
        try {
            return HexFormat.ofDelimiter(":")
                    .withUpperCase()
                    .formatHex(HexFormat.of().parseHex(Secrets.sha256(certificate.getEncoded())));
        } catch (CertificateEncodingException itWasReadFromItsEncoding) {
            throw new IllegalStateException(itWasReadFromItsEncoding);
        }
    }

    /**
     * Makes what is missing or damaged, and a node certificate that is near its end.
     *
     * @param force makes this node's certificate in any case
     */
    public void update(boolean force) throws IOException {
        String node = ThisMachine.name();
        EtcPve.makeNodeDirectories(node);
        try (TreeLock _ = TreeLock.take("authkey", operator)) {
            ensureTicketKeys();
            ensureKey(WWW_KEY, KEY_BITS);
            X509Certificate authority = ensureAuthority();
            Path file = EtcPve.NODES.resolve(node).resolve("pve-ssl.pem");
            ensureKey(keyOf(file), KEY_BITS);
            X509Certificate present = fitting(file, keyOf(file));
            if (force || present == null || isStale(present, authority)) {
                issue(node, file, authority);
            }
        }
    }

    /** Ends all logins, and the power of a removed node to make some. */
    public void replaceTicketKey() throws IOException {
        try (TreeLock _ = TreeLock.take("authkey", operator)) {
            EtcPve.write(TICKET_KEY, Openssl.newKey(KEY_BITS));
            ensureTicketKeys();
        }
    }

    private void ensureTicketKeys() throws IOException {
        ensureKey(TICKET_KEY, KEY_BITS);
        byte[] half = Openssl.publicKey(Files.readAllBytes(TICKET_KEY), "PEM");
        if (!Arrays.equals(half, FileTrees.bytes(TICKET_PUBLIC_KEY))) {
            EtcPve.write(TICKET_PUBLIC_KEY, half);
        }
    }

    private void ensureKey(Path file, int bits) throws IOException {
        if (!Files.exists(file) || Openssl.publicKey(Files.readAllBytes(file), "DER").length == 0) {
            byte[] key = Openssl.newKey(bits);
            keepAside(file, "is empty or damaged");
            EtcPve.write(file, key);
        }
    }

    private X509Certificate ensureAuthority() throws IOException {
        ensureKey(CA_KEY, CA_KEY_BITS);
        if (fitting(CA, CA_KEY) == null) {
            byte[] made = Openssl.sign(
                    new Openssl.Order(
                            CA_KEY,
                            "/CN=Proxmox Virtual Environment/OU=" + UUID.randomUUID() + "/O=PVE Cluster Manager CA",
                            new BigInteger(1, Secrets.random(20)).shiftRight(1),
                            CA_DAYS,
                            "basicConstraints = critical,CA:TRUE\nkeyUsage = critical,keyCertSign,cRLSign"),
                    CA_KEY,
                    null);
            keepAside(CA, "does not fit its key, so the other nodes need 'pvecm updatecerts', too");
            EtcPve.write(CA, made);
        }
        return Openssl.chain(CA).getFirst();
    }

    private void keepAside(Path file, String fault) throws IOException {
        if (Files.exists(file)) {
            Path kept = DAMAGED.resolve(file.getFileName() + "." + Instant.now().getEpochSecond());
            EtcPve.write(kept, Files.readAllBytes(file));
            operator.warn(file + " " + fault + "; it is made anew, and kept as " + kept);
        }
    }

    private static @Nullable X509Certificate fitting(Path certificate, Path key) throws IOException {
        List<X509Certificate> chain = Openssl.chain(certificate);
        return !chain.isEmpty()
                        && Arrays.equals(
                                chain.getFirst().getPublicKey().getEncoded(),
                                Openssl.publicKey(Files.readAllBytes(key), "DER"))
                ? chain.getFirst()
                : null;
    }

    /** Never one that the operator got from another authority. */
    private static boolean isStale(X509Certificate present, X509Certificate authority) {
        return present.getIssuerX500Principal().getName().contains("O=PVE Cluster Manager CA")
                && (!present.getIssuerX500Principal().equals(authority.getSubjectX500Principal())
                        || daysLeft(present) < LEAST_DAYS_LEFT);
    }

    private static long daysLeft(X509Certificate certificate) {
        return Duration.between(Instant.now(), certificate.getNotAfter().toInstant())
                .toDays();
    }

    private static void issue(String node, Path file, X509Certificate authority) throws IOException {
        if (daysLeft(authority) < LEAST_DAYS_LEFT) {
            throw new Refusal("CA expires in less than 2 weeks, unable to generate certificate.");
        }
        Matcher search = Pattern.compile("(?m)^(?:search|domain)[ \t]+([a-zA-Z0-9][a-zA-Z0-9.-]*[a-zA-Z0-9])")
                .matcher(FileTrees.text(Path.of("/etc/resolv.conf")));
        String full = search.find() ? node + '.' + search.group(1) : node;
        String last = FileTrees.text(SERIAL).strip();
        BigInteger serial = new BigInteger(last.matches("\\p{XDigit}+") ? last : "0", 16).add(BigInteger.ONE);
        EtcPve.write(SERIAL, Openssl.serialText(serial));
        // X.509 has no longer common name
        String common = full.length() > 64 ? node : full;
        EtcPve.write(
                file,
                Openssl.sign(
                        new Openssl.Order(
                                keyOf(file),
                                "/OU=PVE Cluster Node/O=Proxmox Virtual Environment/CN=" + common,
                                serial,
                                Math.min(daysLeft(authority) - 2, NODE_DAYS),
                                "basicConstraints = CA:FALSE\nextendedKeyUsage = serverAuth\nsubjectAltName = IP:127.0.0.1,IP:::1,DNS:localhost,IP:"
                                        + ThisMachine.address() + ",DNS:" + node
                                        + (full.equals(node) ? "" : ",DNS:" + full)),
                        CA_KEY,
                        CA));
    }
}
