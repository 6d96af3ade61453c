package org.quorate.management.spi;

import java.io.IOException;

/** Connections to port 8006 of other nodes. A node is identified by the SHA-256 fingerprint of its certificate alone. */
public interface HttpsConnector {
    /** Returns the fingerprint of the certificate that the host presents. */
    String fingerprintAt(String host) throws IOException;

    /** Logs in. A wrong password is a {@link Refusal} of the kind {@code NOT_LOGGED_IN}. */
    PeerApi login(String host, String fingerprint, String user, String password) throws IOException;

    /** Returns a peer that sends an existing ticket with its requests. Nothing is sent yet. */
    PeerApi withTicket(String host, String fingerprint, String ticket, String csrfToken, int timeoutSeconds);

    default PeerApi anonymous(String host, String fingerprint, int timeoutSeconds) {
        return withTicket(host, fingerprint, "", "", timeoutSeconds);
    }
}
