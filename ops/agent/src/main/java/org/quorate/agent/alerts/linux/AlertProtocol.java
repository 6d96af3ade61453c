package org.quorate.agent.alerts.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.alerts.AlertStatus;
import org.quorate.agent.http.Exchange;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.host.ApiClient;
import org.quorate.host.Hmac;
import org.quorate.host.Sha256;
import org.quorate.management.OperationException;

/**
 * The requests between the nodes, on the HTTPS port. Each message proves the key of the {@link AlertSettings} by itself, which
 * release 1.1.1 requires. A response is bound to its request. A status could be replayed, which merges nothing new,
 * and never counts as a sign of life. No message has a secret.
 */
final class AlertProtocol {
    static final String PATH = "/quorate/alerts";
    static final int MAX_BYTES = 8 << 20;
    static final String PARAMETER = "message";

    private static final String DIGEST = "Quorate-Digest";
    private static final String PROOF = "Quorate-Proof";

    /**
     * A request.
     *
     * @param status {@code null} from a command
     * @param test the name of the target to which the receiver must send a test, or empty
     */
    record Request(@Nullable AlertStatus status, String test) {}

    /** @param error that of the test, or empty */
    record Response(AlertStatus status, String error) {}

    record Envelope(Response data) {}

    /** Posts a form to {@link #PATH}. */
    @FunctionalInterface
    interface Transport {
        ApiClient.Response post(Map<String, String> form, Map<String, String> headers) throws IOException;
    }

    private final byte[] key;

    /** The digests of the tests that were served, so that none runs twice. Only root can add to them. */
    private final Set<String> tests = ConcurrentHashMap.newKeySet();

    AlertProtocol(AlertSettings settings) {
        this.key = settings.key().getBytes(UTF_8);
    }

    Response send(Request request, Transport transport) throws IOException {
        String message =
                Base64.getUrlEncoder().withoutPadding().encodeToString(FactsJson.MAPPER.writeValueAsBytes(request));
        String digest = Sha256.hex((PARAMETER + '=' + message).getBytes(UTF_8)) + ' ' + UUID.randomUUID();
        ApiClient.Response response =
                transport.post(Map.of(PARAMETER, message), Map.of(DIGEST, digest, PROOF, requestProof(digest)));
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException("HTTP status " + response.status()
                    + "; the node lacks the current targets or node list, or has stalled");
        }
        if (!Hmac.areEqual(
                responseProof(digest, response.body()), response.headers().getOrDefault(PROOF, ""))) {
            throw new IOException("the answer is not authenticated");
        }
        return FactsJson.MAPPER.readValue(response.body(), Envelope.class).data;
    }

    /** The proof is checked first, so that a stranger's body is never read. */
    byte[] serve(Exchange exchange, Function<Request, Optional<Response>> handler) throws IOException {
        String digest = exchange.header(DIGEST);
        byte[] form = Hmac.areEqual(requestProof(digest), exchange.header(PROOF)) ? exchange.body(MAX_BYTES) : null;
        if (form == null || !digest.startsWith(Sha256.hex(form))) {
            throw refusal();
        }
        exchange.markAuthenticated();
        byte[] json = Base64.getUrlDecoder().decode(Arrays.copyOfRange(form, PARAMETER.length() + 1, form.length));
        Request request = FactsJson.MAPPER.readValue(json, Request.class);
        if (!request.test.isEmpty() && !tests.add(digest)) {
            throw new OperationException("this test has already been sent");
        }
        Response response = handler.apply(request)
                .orElseThrow(() -> new OperationException("this node has stalled, or does not list the sender"));
        byte[] body = FactsJson.MAPPER.writeValueAsBytes(new Envelope(response));
        exchange.setHeader(PROOF, responseProof(digest, body));
        return body;
    }

    static OperationException refusal() {
        return new OperationException(
                OperationException.Kind.NOT_LOGGED_IN, "this node has no alert targets with that key");
    }

    private String requestProof(String digest) {
        return Hmac.proof(key, "alerts request 1", digest);
    }

    private String responseProof(String digest, byte[] body) {
        return Hmac.proof(key, "alerts response 1", digest + ' ' + Sha256.hex(body));
    }
}
