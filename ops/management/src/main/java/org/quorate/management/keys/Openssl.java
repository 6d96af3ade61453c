package org.quorate.management.keys;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.quorate.host.Subprocess;
import org.quorate.management.Refusal;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.Programs;
import org.quorate.management.host.ThisMachine;

/** Keys and certificates in PEM, by the machine's openssl: Java reads certificates but makes none. */
public final class Openssl {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * A certificate to be made; valid from yesterday, for clocks that are behind.
     *
     * @param extensions lines as in x509v3_config(5)
     */
    record Order(Path key, String subject, BigInteger serial, long days, String extensions) {}

    private Openssl() {}

    static byte[] newKey(int bits) throws IOException {
        return Programs.output(new byte[0], "openssl", "genrsa", Integer.toString(bits));
    }

    /** Empty if the bytes are no private key. */
    static byte[] publicKey(byte[] key, String form) throws IOException {
        Subprocess.Ending ending =
                Programs.run(key, List.of("openssl", "pkey", "-pubout", "-passin", "pass:", "-outform", form));
        // a good key must not pass for a damaged one because openssl itself is broken or was killed
        if (ending.status() > 1 || (ending.status() == 1 && !Programs.succeeds("openssl", "genrsa", "2048"))) {
            throw new Refusal("openssl does not work: " + ending.errors());
        }
        return ending.status() == 0 ? ending.output() : new byte[0];
    }

    public static PrivateKey privateKey(Path file, String algorithm) throws IOException, GeneralSecurityException {
        byte[] der = Programs.output(
                new byte[0],
                "openssl",
                "pkcs8",
                "-topk8",
                "-nocrypt",
                "-passin",
                "pass:",
                "-outform",
                "DER",
                "-in",
                file.toString());
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
    }

    /** None if the file is missing or damaged. */
    public static List<X509Certificate> chain(Path file) throws IOException {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(FileTrees.bytes(file)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException damaged) {
            return List.of();
        }
    }

    /** @param issuer {@code null} for a certificate that signs itself */
    static byte[] sign(Order order, Path issuerKey, @Nullable Path issuer) throws IOException {
        String identifiers = "\nsubjectKeyIdentifier = hash\nauthorityKeyIdentifier = keyid:always\n";
        // in the order of Proxmox's certificates
        String extensions = issuer == null ? identifiers + order.extensions : order.extensions + identifiers;
        Path work = Files.createTempDirectory(ThisMachine.RUN, "pvecertreq");
        try {
            // only 'openssl ca' takes a first day, and it wants books to keep
            String settings = Files.writeString(work.resolve("settings"), """
                    [ca]
                    default_ca = cluster
                    [cluster]
                    database = %1$s/index
                    serial = %1$s/serial
                    new_certs_dir = %1$s
                    default_md = sha256
                    policy = any
                    x509_extensions = wanted
                    [any]
                    CN = optional
                    OU = optional
                    O = optional
                    [wanted]
                    %2$s
                    """.formatted(work, extensions))
                    .toString();
            Files.createFile(work.resolve("index"));
            Files.writeString(work.resolve("serial"), serialText(order.serial));
            String request = work.resolve("request").toString();
            Programs.must(
                    "openssl",
                    "req",
                    "-new",
                    "-batch",
                    "-key",
                    order.key.toString(),
                    "-subj",
                    order.subject,
                    "-out",
                    request);
            Instant from = Instant.now().minus(Duration.ofDays(1));
            return Programs.output(
                    new byte[0],
                    "openssl",
                    "ca",
                    "-batch",
                    "-notext",
                    "-preserveDN",
                    "-config",
                    settings,
                    "-in",
                    request,
                    "-keyfile",
                    issuerKey.toString(),
                    issuer == null ? "-selfsign" : "-cert=" + issuer,
                    "-startdate",
                    DATE.format(from),
                    "-enddate",
                    DATE.format(from.plus(Duration.ofDays(order.days))));
        } finally {
            FileTrees.delete(work);
        }
    }

    static String serialText(BigInteger serial) {
        String digits = serial.toString(16).toUpperCase(Locale.ROOT);
        return "0".repeat(digits.length() % 2) + digits + '\n';
    }
}
