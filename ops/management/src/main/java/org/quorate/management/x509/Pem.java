package org.quorate.management.x509;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes keys and certificates in PEM exactly as OpenSSL 3 does, and reads certificates. {@link PrivateKeys} reads keys. */
public final class Pem {
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\\R?");

    private Pem() {}

    /** Returns the key as unencrypted PKCS#8. */
    public static byte[] of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    public static byte[] of(PublicKey key) {
        return block("PUBLIC KEY", key.getEncoded());
    }

    public static byte[] of(X509Certificate certificate) {
        try {
            return block("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate has lost its encoding", e);
        }
    }

    /** Returns the text of a file in which the first certificate is replaced, and everything else stays. */
    public static String withFirst(X509Certificate certificate, String file) {
        String block = new String(of(certificate), US_ASCII);
        Matcher first = CERTIFICATE.matcher(file);
        return first.find() ? file.substring(0, first.start()) + block + file.substring(first.end()) : block;
    }

    /** Returns the certificates of a file in their order, or none if the file is empty or damaged. */
    public static List<X509Certificate> certificates(byte[] file) {
        try {
            return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(file)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException damaged) {
            return List.of();
        }
    }

    private static byte[] block(String label, byte[] der) {
        return ("-----BEGIN " + label + "-----\n" + LINES.encodeToString(der) + "\n-----END " + label + "-----\n")
                .getBytes(US_ASCII);
    }
}
