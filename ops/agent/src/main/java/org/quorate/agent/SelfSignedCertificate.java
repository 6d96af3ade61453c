package org.quorate.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.x509.CertificateIssuer;
import org.quorate.management.x509.KeyPairSource;
import org.quorate.management.x509.Pem;
import org.quorate.management.x509.PrivateKeys;

/**
 * The certificate of a node that has none from a cluster. It is stored with its key in one file, so that a browser
 * exception has to be added only once.
 */
final class SelfSignedCertificate {
    private SelfSignedCertificate() {}

    /** Loads the certificate, or creates a new one if the file is missing, damaged or expired. */
    static CertificateAndKey of(Path file, String node, OperatorConsole log) throws GeneralSecurityException {
        try {
            return parse(LinuxManagedHost.INSTANCE.files().text(file));
        } catch (IOException | GeneralSecurityException useless) {
            String made = make(node.replaceAll("[^a-zA-Z0-9-]", "-"));
            keep(file, made, log);
            return parse(made);
        }
    }

    private static CertificateAndKey parse(String text) throws GeneralSecurityException {
        int start = Math.max(0, text.indexOf("-----BEGIN CERTIFICATE-----"));
        List<X509Certificate> chain = Pem.certificates(text.substring(start).getBytes(US_ASCII));
        if (chain.isEmpty() || chain.getFirst().getNotAfter().toInstant().isBefore(Instant.now())) {
            throw new CertificateException("the certificate is missing or has expired");
        }
        return new CertificateAndKey(
                chain,
                PrivateKeys.read(text.getBytes(US_ASCII))
                        .orElseThrow(() -> new CertificateException("the key is missing")));
    }

    private static String make(String node) throws GeneralSecurityException {
        SecureRandom random = new SecureRandom();
        KeyPair key = KeyPairSource.of(random).generate(KeyPairSource.Type.EC_P256);
        X509Certificate certificate = new CertificateIssuer(InstantSource.system(), random).selfSigned(node, key);
        return new String(Pem.of(key.getPrivate()), US_ASCII) + new String(Pem.of(certificate), US_ASCII);
    }

    /**
     * Stores the certificate. A failure is only logged, because the service must keep running to report problems such
     * as a full disk.
     */
    private static void keep(Path file, String text, OperatorConsole log) {
        try {
            LinuxManagedHost.INSTANCE.files().createParents(file);
            LinuxManagedHost.INSTANCE.files().replace(file, text, "rw-------");
        } catch (IOException e) {
            log.warn("the certificate will change at the next start, because " + file + " cannot be written: "
                    + OperationException.of(e).text());
        }
    }
}
