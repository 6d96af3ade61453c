package org.quorate.management.x509;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.Objects;

/** The keys and certificates that {@code x509/generate.sh} has made with OpenSSL. */
final class OpensslFiles {
    private OpensslFiles() {}

    static byte[] bytes(String name) {
        try (InputStream in = Objects.requireNonNull(OpensslFiles.class.getResourceAsStream("/x509/" + name), name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static KeyPair key(String name) {
        return PrivateKeys.readPair(bytes(name)).orElseThrow();
    }

    static X509Certificate certificate(String name) {
        return Pem.certificates(bytes(name)).getFirst();
    }
}
