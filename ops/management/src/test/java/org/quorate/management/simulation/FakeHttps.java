package org.quorate.management.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import org.quorate.management.Refusal;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.keys.Invitation;
import org.quorate.management.keys.Tickets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.Https;
import org.quorate.management.spi.Peer;

/** Port 8006 of the simulated machines. A request runs the real {@link ClusterApi} in the service of the other machine. */
record FakeHttps(FakeCluster cluster) implements Https {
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
    public String fingerprintAt(String host) throws IOException {
        return connect(host, "").servedFingerprint();
    }

    @Override
    public Peer login(String host, String fingerprint, String user, String password) throws IOException {
        FakeNode target = connect(host, fingerprint);
        boolean isRight = user.equals(Tickets.ROOT)
                ? password.equals(PASSWORD)
                : user.equals(Invitation.userOf(password)) && Invitation.isOpen(target.inspector(), user);
        if (!isRight) {
            throw new Refusal(Refusal.Kind.NOT_LOGGED_IN, "authentication failure");
        }
        return withTicket(
                host, fingerprint, Tickets.ofCluster(target.inspector()).issue(user), "", Peer.CHANGE_SECONDS);
    }

    @Override
    public Peer withTicket(String host, String fingerprint, String ticket, String csrfToken, int timeoutSeconds) {
        return new Peer() {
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

    private static JsonNode serve(
            FakeNode target, String ticket, String method, String path, Map<String, String> parameters)
            throws IOException {
        FakeProcess service = target.service();
        service.requests++;
        try {
            String user = ClusterApi.NOBODY;
            if (!ticket.isEmpty()) {
                target.inspector().etcPve().requireMount();
                user = Tickets.ofCluster(target.inspector())
                        .user(ticket)
                        .orElseThrow(() -> new Refusal(Refusal.Kind.NOT_LOGGED_IN, "invalid ticket"));
            }
            return service.api().answer(user, method, path, parameters);
        } catch (IOException e) {
            Refusal refusal = Refusal.of(e);
            return ApiJson.data(refusal.kind().httpStatus(), "", ApiJson.failure(refusal));
        } catch (FakeProcess.Killed killed) {
            throw new IOException("the connection to " + target.label + " was reset", killed);
        } finally {
            service.requests--;
        }
    }
}
