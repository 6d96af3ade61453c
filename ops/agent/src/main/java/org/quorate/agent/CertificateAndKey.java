package org.quorate.agent;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.quorate.host.ApiClient;

/** A certificate chain and its private key. */
record CertificateAndKey(List<X509Certificate> chain, PrivateKey key) {
    String fingerprint() {
        return ApiClient.fingerprint(chain.getFirst());
    }
}
