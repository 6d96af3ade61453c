package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.Route;
import org.quorate.host.Hmac;
import org.quorate.host.PeerProof;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.JoinToken;

/** The server's side of a {@link PeerProof}: it proves this node's secrets, and verifies the proof of a client. */
final class PeerProofHandler {
    /** The file is not parsed, because the doctor must reach a node whose corosync.conf is broken. */
    private static final Pattern KEY_FILE = Pattern.compile("(?m)^\\h*(secondary_)?keyfile\\h*:\\h*(/.*?)\\h*$");

    /** A secret that a client has proven. */
    record Proven(PeerProof.Kind kind, String secret) {}

    private final ManagedHost managedHost;
    private final ClusterCredentials credentials;
    private final Supplier<Optional<String>> alertKey;

    PeerProofHandler(ManagedHost managedHost, ClusterCredentials credentials, Supplier<Optional<String>> alertKey) {
        this.managedHost = managedHost;
        this.credentials = credentials;
        this.alertKey = alertKey;
    }

    Route route() {
        return Route.page(PeerProof.PATH, this::prove);
    }

    private void prove(Exchange exchange) throws IOException {
        String name = URLEncoder.encode(managedHost.name(), UTF_8);
        String address = PeerProof.address(exchange.localAddress());
        String binding = exchange.channelBinding().orElse("");
        List<byte[]> keys;
        try {
            keys = keys(exchange);
        } catch (IOException reportedByTheDoctor) {
            keys = List.of();
        }
        exchange.setHeader(PeerProof.NAME_HEADER, name);
        exchange.setHeader(PeerProof.ADDRESS_HEADER, address);
        if (!keys.isEmpty()) {
            exchange.setHeader(
                    PeerProof.SERVER_HEADER,
                    keys.stream()
                            .map(key -> PeerProof.ofServer(key, binding, address, name))
                            .collect(Collectors.joining(" ")));
        }
        HttpResponses.forbidCachingAndSniffing(exchange);
        exchange.send(HttpURLConnection.HTTP_OK);
    }

    /**
     * Returns what the sender has proven, or nothing if the request has no proof.
     *
     * @throws OperationException if the proof is wrong, as it is on any other connection than its own
     */
    Optional<Proven> verify(Exchange exchange) throws IOException {
        String shown = exchange.header(PeerProof.CLIENT_HEADER);
        if (shown.isEmpty()) {
            return Optional.empty();
        }
        for (byte[] key : keys(exchange)) {
            if (Hmac.areEqual(PeerProof.ofClient(key, exchange.channelBinding().orElseThrow()), shown)) {
                exchange.markAuthenticated();
                return kind(exchange).map(kind -> new Proven(kind, new String(key, UTF_8)));
            }
        }
        throw new OperationException(OperationException.Kind.NOT_LOGGED_IN, "permission denied - invalid proof");
    }

    private static Optional<PeerProof.Kind> kind(Exchange exchange) {
        return PeerProof.Kind.ofWord(exchange.header(PeerProof.KIND_HEADER));
    }

    /** Returns this node's keys of the kind that the request names. There are none on a connection to which no proof can be bound. */
    private List<byte[]> keys(Exchange exchange) throws IOException {
        PeerProof.Kind kind = kind(exchange).orElse(null);
        if (kind == null || exchange.channelBinding().isEmpty()) {
            return List.of();
        }
        List<byte[]> keys = switch (kind) {
            case AUTHKEY -> authkeys();
            case TICKET_KEY ->
                bytes(List.of(credentials.current().tickets().keys().signing()));
            case ALERTS -> bytes(alertKey.get().stream().toList());
            case JOIN_TOKEN -> {
                credentials.requireAnsweringTree();
                yield bytes(JoinToken.usersByKey(managedHost).keySet());
            }
        };
        return keys.stream().filter(kind::accepts).toList();
    }

    private static List<byte[]> bytes(Collection<String> keys) {
        return keys.stream().map(key -> key.getBytes(UTF_8)).toList();
    }

    /** Returns the keys that corosync accepts, which are two during a rotation. */
    private List<byte[]> authkeys() throws IOException {
        List<Path> files = new ArrayList<>(List.of(StandardPaths.AUTHKEY));
        for (Matcher line = KEY_FILE.matcher(managedHost.files().text(StandardPaths.COROSYNC_CONF)); line.find(); ) {
            if (line.group(1) == null) {
                files.set(0, Path.of(line.group(2)));
            } else {
                files.add(Path.of(line.group(2)));
            }
        }
        List<byte[]> keys = new ArrayList<>();
        for (Path file : files) {
            if (managedHost.files().isFile(file)) {
                byte[] key = managedHost.files().bytes(file);
                keys.add(Arrays.copyOf(key, Math.min(key.length, PeerProof.MAX_AUTHKEY_BYTES)));
            }
        }
        return keys;
    }
}
