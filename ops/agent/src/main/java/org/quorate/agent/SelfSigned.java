package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.Programs;

/** The certificate of a node that has none from a cluster. It is kept in one file with its key, so that a browser needs to be told only once. */
final class SelfSigned {
    private static final Pattern PEM = Pattern.compile(
            "(?s)-----BEGIN PRIVATE KEY-----(?<key>.*?)-----END PRIVATE KEY-----\\s*(?<certificate>.*)");

    private SelfSigned() {}

    /** Makes a new one if the file is missing, damaged or expired. */
    static Identity of(Path file, String node, Operator log) throws IOException, GeneralSecurityException {
        try {
            return parse(FileTrees.text(file));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException useless) {
            String made = make(node.replaceAll("[^a-zA-Z0-9-]", "-"));
            keep(file, made, log);
            return parse(made);
        }
    }

    private static Identity parse(String text) throws GeneralSecurityException {
        Matcher parts = PEM.matcher(text);
        if (!parts.matches()) {
            throw new CertificateException("no key with a certificate");
        }
        X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(parts.group("certificate").getBytes(UTF_8)));
        if (certificate.getNotAfter().toInstant().isBefore(Instant.now())) {
            throw new CertificateException("it has expired");
        }
        return new Identity(
                List.of(certificate),
                KeyFactory.getInstance("EC")
                        .generatePrivate(
                                new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(parts.group("key")))));
    }

    private static String make(String node) throws IOException {
        String line =
                "openssl req -x509 -batch -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout - -days 3650 -subj /O=Quorate/CN="
                        + node
                        + " -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1,DNS:localhost,DNS:"
                        + node;
        return new String(Programs.output(new byte[0], line.split(" ")), UTF_8);
    }

    /** A full disk is among the things that the service must be there to tell. */
    private static void keep(Path file, String text, Operator log) {
        try {
            Files.createDirectories(file.getParent());
            FileTrees.replace(file, text, "rw-------");
        } catch (IOException e) {
            log.warn("the next start will show another certificate, for " + file + " cannot be written: "
                    + Refusal.of(e).text());
        }
    }
}
