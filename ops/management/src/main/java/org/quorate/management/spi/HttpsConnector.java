package org.quorate.management.spi;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import org.quorate.host.PeerClient;

/** Connections to port 8006 of other nodes. Except in {@link #connect}, a node is identified by the fingerprint of its certificate alone. */
public interface HttpsConnector {
    /** A connection for one request, as a {@link org.quorate.host.PeerConnection} is. */
    interface Connection extends Closeable {
        boolean isProven();

        /** Returns the SHA-256 fingerprint of the server's certificate. */
        String fingerprint();

        /** Works as {@link PeerApi#call} does. */
        JsonNode call(String method, String path, Map<String, String> parameters) throws IOException;
    }

    /** Finds a node, and asks it to prove a key. */
    Connection connect(PeerClient.Peer peer, PeerClient.Key key, int timeoutSeconds) throws IOException;

    /** Returns the fingerprint of the certificate that the host presents. */
    String fingerprintAt(String host) throws IOException;

    /** Logs in. A wrong password is a {@link Refusal} of the kind {@code NOT_LOGGED_IN}. */
    PeerApi login(String host, String fingerprint, String user, String password) throws IOException;

    /** Returns a peer that sends an existing ticket with its requests. Nothing is sent yet. */
    PeerApi withTicket(String host, String fingerprint, String ticket, String csrfToken, int timeoutSeconds);
}
