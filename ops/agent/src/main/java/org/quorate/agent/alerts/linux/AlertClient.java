package org.quorate.agent.alerts.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.alerts.AlertStatus;
import org.quorate.agent.alerts.AlertTarget;
import org.quorate.host.ApiClient;
import org.quorate.host.ApiSettings;
import org.quorate.host.StandardPaths;

/** Finds the address and port at which a node answers, and sends requests there. It is thread-safe. */
final class AlertClient {
    /** The longest time that the search for a node takes, and likewise a request at a known endpoint. */
    static final Duration TIMEOUT = Duration.ofSeconds(6);

    private record Endpoint(String address, int port) {}

    private final AlertProtocol protocol;
    private final ApiClient https = ApiClient.unverified();
    private final Map<String, Endpoint> known = new ConcurrentHashMap<>();

    AlertClient(AlertSettings settings) {
        this.protocol = new AlertProtocol(settings);
    }

    /** Exchanges the status with a node. After a failure, the next call tries all its addresses and ports at once. */
    AlertStatus exchange(String node, List<String> addresses, @Nullable AlertStatus own) throws IOException {
        Endpoint last = known.remove(node);
        List<Endpoint> endpoints = last != null
                ? List.of(last)
                : ports().flatMap(port -> addresses.stream().map(address -> new Endpoint(address, port)))
                        .distinct()
                        .toList();
        CompletableFuture<AlertStatus> first = new CompletableFuture<>();
        List<CompletableFuture<Boolean>> attempts = endpoints.stream()
                .map(endpoint -> Background.call(() -> {
                    AlertStatus status = send(endpoint, new AlertProtocol.Request(own, ""), TIMEOUT)
                            .status();
                    known.putIfAbsent(node, endpoint);
                    return first.complete(status);
                }))
                .toList();
        // The likeliest endpoint comes first, and its error says the most.
        var _ = CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> first.isDone()
                        || first.completeExceptionally(attempts.getFirst().exceptionNow()));
        return Background.await(first, TIMEOUT);
    }

    /** Has a node that has just answered send a test. Returns the error, or an empty text. */
    String test(String node, AlertTarget target) throws IOException {
        return send(
                        Objects.requireNonNull(known.get(node)),
                        new AlertProtocol.Request(null, target.name()),
                        AlertDelivery.LONGEST.plus(TIMEOUT))
                .error();
    }

    private AlertProtocol.Response send(Endpoint endpoint, AlertProtocol.Request request, Duration timeout)
            throws IOException {
        ApiClient.Limits limits = new ApiClient.Limits(Duration.ofSeconds(2), timeout, AlertProtocol.MAX_BYTES);
        return protocol.send(
                request,
                (form, headers) -> https.onPort(endpoint.port)
                        .send(endpoint.address, "POST", AlertProtocol.PATH, form, headers, limits));
    }

    /** pveproxy is not asked, because it would log a refusal in every round. */
    private static Stream<Integer> ports() {
        return Stream.of(ApiSettings.localPort(), ApiSettings.PORT_BESIDE_PVEPROXY, ApiSettings.STANDARD_PORT)
                .filter(port -> port != ApiSettings.STANDARD_PORT || !Files.exists(StandardPaths.PVEPROXY));
    }
}
