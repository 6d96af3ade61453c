package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.host.PeerClient;
import org.quorate.host.PeerProof;
import org.quorate.management.OperationException;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.HttpsConnector;
import org.quorate.management.spi.PeerApi;

/** Port 8006 of the simulated machines. A request runs the real {@link ClusterApi} in the service of the other machine. */
record FakeHttps(FakeCluster cluster) implements HttpsConnector {
    static final String PASSWORD = "secret";

    private FakeNode connect(String host, String fingerprint) throws IOException {
        FakeNode target = cluster.reachable(host);
        if (target == null) {
            throw new IOException("no answer from " + host);
        }
        if (!fingerprint.isEmpty() && !fingerprint.equals(target.servedFingerprint())) {
            throw new IOException("Fingerprint not verified, abort!");
        }
        return target;
    }

    @Override
    public Connection connect(PeerClient.Peer peer, PeerClient.Key key, int timeoutSeconds) throws IOException {
        FakeNode target = peer.addresses().stream()
                .map(cluster::reachable)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(() -> new IOException("no answer from " + String.join(" or ", peer.addresses())));
        byte[] secret = key.secret().get();
        boolean isProven = target.givesProofs
                && keysOf(target.inspector(), key.kind()).stream().anyMatch(own -> Arrays.equals(own, secret));
        String user = switch (key.kind()) {
            case TICKET_KEY -> LoginTickets.ROOT;
            case JOIN_TOKEN -> JoinToken.usersByKey(target.inspector()).getOrDefault(new String(secret, UTF_8), "");
            case AUTHKEY, ALERTS -> ClusterApi.NOBODY;
        };
        return new Connection() {
            @Override
            public boolean isProven() {
                return isProven;
            }

            @Override
            public String fingerprint() {
                return target.servedFingerprint();
            }

            @Override
            public JsonNode call(String method, String path, Map<String, String> parameters) throws IOException {
                if (!target.isOn) {
                    throw new IOException("the connection to " + target.label + " was reset");
                }
                boolean isLoggedIn = isProven && !user.equals(ClusterApi.NOBODY);
                return serve(target, isLoggedIn ? ticketOf(target, user) : "", method, path, parameters);
            }

            @Override
            public void close() {}
        };
    }

    private static List<byte[]> keysOf(ManagedHost host, PeerProof.Kind kind) throws IOException {
        return switch (kind) {
            case AUTHKEY -> new StagedAuthkey(host).acceptedKeys();
            case TICKET_KEY -> List.of(host.files().bytes(ClusterCertificates.TICKET_KEY));
            case JOIN_TOKEN ->
                JoinToken.usersByKey(host).keySet().stream()
                        .map(key -> key.getBytes(UTF_8))
                        .toList();
            case ALERTS -> List.of();
        };
    }

    @Override
    public String fingerprintAt(String host) throws IOException {
        return connect(host, "").servedFingerprint();
    }

    @Override
    public PeerApi login(String host, String fingerprint, String user, String password) throws IOException {
        FakeNode target = connect(host, fingerprint);
        if (!user.equals(LoginTickets.ROOT) || !password.equals(PASSWORD)) {
            throw new OperationException(OperationException.Kind.NOT_LOGGED_IN, "authentication failure");
        }
        return withTicket(host, fingerprint, ticketOf(target, user), "", PeerApi.CHANGE_SECONDS);
    }

    @Override
    public PeerApi withTicket(String host, String fingerprint, String ticket, String csrfToken, int timeoutSeconds) {
        return new PeerApi() {
            @Override
            public JsonNode call(String method, String path, Map<String, String> parameters) throws IOException {
                return serve(connect(host, fingerprint), ticket, method, path, parameters);
            }

            @Override
            public JsonNode save() {
                return ApiJson.object()
                        .put("host", host)
                        .put("fingerprint", fingerprint)
                        .put("ticket", ticket);
            }
        };
    }

    /** Stands for a signature, which would take too long for the many runs of the tests. */
    private static String ticketOf(FakeNode target, String user) throws IOException {
        return user + ' ' + Arrays.hashCode(target.inspector().files().read(ClusterCertificates.TICKET_KEY));
    }

    private static JsonNode serve(
            FakeNode target, String ticket, String method, String path, Map<String, String> parameters)
            throws IOException {
        FakeProcess service = target.service();
        service.requests++;
        try {
            String user = ClusterApi.NOBODY;
            if (!ticket.isEmpty()) {
                target.inspector().etcPve().requireMount();
                user = ticket.split(" ", 2)[0];
                if (!ticket.equals(ticketOf(target, user))) {
                    throw new OperationException(OperationException.Kind.NOT_LOGGED_IN, "invalid ticket");
                }
            }
            return service.api().answer(user, method, path, parameters);
        } catch (IOException e) {
            OperationException exception = OperationException.of(e);
            return ApiJson.data(exception.kind().httpStatus(), "", ApiJson.failure(exception));
        } catch (FakeProcess.Killed killed) {
            throw new IOException("the connection to " + target.label + " was reset", killed);
        } finally {
            service.requests--;
        }
    }
}
