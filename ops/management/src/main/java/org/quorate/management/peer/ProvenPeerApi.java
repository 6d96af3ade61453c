package org.quorate.management.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.quorate.host.PeerClient;
import org.quorate.host.PeerProof;
import org.quorate.management.OperationException;
import org.quorate.management.spi.HttpsConnector;
import org.quorate.management.spi.PeerApi;

/**
 * The API of a node that must prove a secret before each request. The request then proves the same secret in place of a login, so that it
 * contains nothing that could be used again.
 */
public final class ProvenPeerApi implements PeerApi {
    /** The member of {@link #save} with the key of a join token. */
    public static final String SAVED_KEY = "token_key";

    private final HttpsConnector https;
    private final PeerClient.Peer peer;
    private final String fingerprint;
    private final PeerProof.Kind kind;
    private final String secret;
    private final int timeoutSeconds;

    private ProvenPeerApi(
            HttpsConnector https,
            PeerClient.Peer peer,
            String fingerprint,
            PeerProof.Kind kind,
            String secret,
            int timeoutSeconds) {
        this.https = https;
        this.peer = peer;
        this.fingerprint = fingerprint;
        this.kind = kind;
        this.secret = secret;
        this.timeoutSeconds = timeoutSeconds;
    }

    /** Returns the API of a member, which takes the holder of the ticket key for root. */
    static PeerApi asRoot(
            HttpsConnector https,
            String node,
            List<String> addresses,
            String fingerprint,
            String ticketKey,
            int timeoutSeconds) {
        return new ProvenPeerApi(
                https,
                new PeerClient.Peer(node, addresses),
                fingerprint,
                PeerProof.Kind.TICKET_KEY,
                ticketKey,
                timeoutSeconds);
    }

    /** Returns the API of the member that has issued a join token. The joining node does not know that member's name. */
    public static PeerApi asInvited(HttpsConnector https, String host, String fingerprint, String key) {
        return new ProvenPeerApi(
                https,
                new PeerClient.Peer("", List.of(host)),
                fingerprint,
                PeerProof.Kind.JOIN_TOKEN,
                key,
                CHANGE_SECONDS);
    }

    @Override
    public JsonNode call(String method, String path, Map<String, String> parameters) throws IOException {
        PeerClient.Key key = new PeerClient.Key(kind, () -> secret.getBytes(UTF_8));
        try (HttpsConnector.Connection connection = https.connect(peer, key, timeoutSeconds)) {
            if (kind == PeerProof.Kind.TICKET_KEY) {
                peer.requireProof(connection.isProven(), "the cluster's ticket key");
            }
            if (!connection.fingerprint().equalsIgnoreCase(fingerprint)) {
                throw new IOException("Fingerprint not verified, abort! "
                        + peer.addresses().getFirst() + " shows " + connection.fingerprint() + ", not " + fingerprint);
            }
            if (!connection.isProven()) {
                throw new OperationException(
                        OperationException.Kind.NOT_LOGGED_IN,
                        peer.addresses().getFirst() + " has not proven that it knows the join token");
            }
            return connection.call(method, path, parameters);
        }
    }

    /** Only a join is continued by another process, and the ticket key must not be stored with it. */
    @Override
    public JsonNode save() {
        if (kind != PeerProof.Kind.JOIN_TOKEN) {
            throw new IllegalStateException("only the peer of a join can be saved");
        }
        return ApiJson.object()
                .put("host", peer.addresses().getFirst())
                .put("fingerprint", fingerprint)
                .put(SAVED_KEY, secret);
    }
}
