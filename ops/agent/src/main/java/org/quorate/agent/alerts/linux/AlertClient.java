package org.quorate.agent.alerts.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.alerts.AlertStatus;
import org.quorate.agent.alerts.AlertTarget;
import org.quorate.host.ApiClient;
import org.quorate.host.ApiSettings;
import org.quorate.host.PeerClient;
import org.quorate.host.PeerConnection;
import org.quorate.host.PeerProof;
import org.quorate.host.StandardPaths;

/** Sends the requests of the {@link AlertProtocol} to other nodes. It is thread-safe. */
final class AlertClient {
    /** The longest time that an exchange takes, with the search for the node. */
    static final Duration TIMEOUT = Duration.ofSeconds(6);

    private static final Duration CONNECT = Duration.ofSeconds(2);

    private final AlertProtocol protocol;
    private final PeerClient.Key key;
    private final PeerClient client = new PeerClient(CONNECT);

    AlertClient(AlertSettings settings) {
        this.protocol = new AlertProtocol(settings);
        this.key =
                new PeerClient.Key(PeerProof.Kind.ALERTS, () -> settings.key().getBytes(UTF_8));
    }

    /** Exchanges the status with a node. */
    AlertStatus exchange(String node, List<String> addresses, @Nullable AlertStatus own) throws IOException {
        AlertProtocol.Request request = new AlertProtocol.Request(own, "");
        return Background.await(Background.call(() -> send(node, addresses, request, TIMEOUT)), TIMEOUT)
                .status();
    }

    /** Has a node send a test. Returns the error, or an empty text. */
    String test(String node, List<String> addresses, AlertTarget target) throws IOException {
        return send(
                        node,
                        addresses,
                        new AlertProtocol.Request(null, target.name()),
                        AlertDelivery.LONGEST.plus(TIMEOUT))
                .error();
    }

    private AlertProtocol.Response send(
            String node, List<String> addresses, AlertProtocol.Request request, Duration timeout) throws IOException {
        PeerClient.Peer peer = new PeerClient.Peer(node, addresses);
        try (PeerConnection connection =
                client.connect(peer, ports(), List.of(key), PeerClient.Deadline.after(TIMEOUT))) {
            peer.requireProof(connection.isProven(), "the key of the current alert targets");
            ApiClient.Limits limits = new ApiClient.Limits(CONNECT, timeout, AlertProtocol.MAX_BYTES);
            return protocol.send(
                    request, (form, headers) -> connection.send("POST", AlertProtocol.PATH, form, headers, limits));
        }
    }

    /** pveproxy is not asked, because it would log a refusal in every round. */
    private static List<Integer> ports() {
        return PeerClient.usualPorts().stream()
                .filter(port -> port != ApiSettings.STANDARD_PORT || !Files.exists(StandardPaths.PVEPROXY))
                .toList();
    }
}
