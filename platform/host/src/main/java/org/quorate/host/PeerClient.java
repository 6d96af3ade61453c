package org.quorate.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.posix.net.NameResolver;

/**
 * Finds the address and the port at which the quorate-api of another node answers, and has it give a {@link PeerProof}. Every request from
 * one node to another begins here. Any number of threads may share a client.
 */
public final class PeerClient {
    /** The head start of an endpoint that has not accepted the connection yet, so that a dead link does not use up the time. */
    private static final Duration BEFORE_CONNECTED = Duration.ofMillis(100);

    /** The head start of one that has. It usually answers, but a link that drops large packets stalls the handshake. */
    private static final Duration AFTER_CONNECTED = Duration.ofSeconds(1);

    private static final int POLL_MS = 25;

    /**
     * A node.
     *
     * @param name its name in corosync.conf; empty to accept any node of the cluster
     * @param addresses numeric addresses or host names, the likeliest first
     */
    public record Peer(String name, List<String> addresses) {
        /** Returns the name by which a node of corosync.conf knows itself, which has no domain. */
        public static String hostNameOf(String listed) {
            return IpAddress.parse(listed) == null ? HostName.withoutDomain(listed) : listed;
        }

        /**
         * Refuses a node that has given no proof. While its quorate-api is stopped, any of its users can listen on the port.
         *
         * @param key names the secret for the operator
         */
        public void requireProof(boolean isProven, String key) throws IOException {
            if (!isProven) {
                throw new IOException("the program that answers for " + name + " has not proven that it has " + key
                        + "; check that quorate-api runs there, and is enabled in " + ApiSettings.FILE);
            }
        }
    }

    /**
     * A secret that the node may have too.
     *
     * @param secret is called only if the server offers a proof of this kind; it returns no bytes if the secret cannot be read
     */
    public record Key(PeerProof.Kind kind, Supplier<byte[]> secret) {}

    public record Endpoint(String address, int port) {}

    /** The end of a search, which may move while the search runs. */
    public interface Deadline {
        boolean isOver();

        /** Returns the error for a search that this deadline has ended. */
        IOException exceeded();

        static Deadline after(Duration time) {
            long endNanos = System.nanoTime() + time.toNanos();
            return new Deadline() {
                @Override
                public boolean isOver() {
                    return System.nanoTime() - endNanos >= 0;
                }

                @Override
                public IOException exceeded() {
                    return new SocketTimeoutException("no answer within " + time.toSeconds() + " s");
                }
            };
        }
    }

    /** How the attempt at one endpoint has ended: with a connection or with a failure. */
    private record Outcome(
            Endpoint endpoint,
            @Nullable PeerConnection connection,
            @Nullable IOException failure) {}

    private final ApiClient unverified = ApiClient.unverified();
    private final Duration connectTimeout;

    /** Where each node has last proven itself, by its name. */
    private final Map<String, Endpoint> remembered = new ConcurrentHashMap<>();

    /** Creates a client. That sets up TLS, which takes a new JVM half a second. */
    public PeerClient(Duration connectTimeout) {
        this.connectTimeout = connectTimeout;
    }

    /** Returns the ports that the service of another node may have: that of this node's service, and the two defaults. */
    public static List<Integer> usualPorts() {
        return Stream.of(ApiSettings.localPort(), ApiSettings.PORT_BESIDE_PVEPROXY, ApiSettings.STANDARD_PORT)
                .distinct()
                .toList();
    }

    /**
     * Returns the first connection on which the node has proven one of the keys. If there is none, it returns an unproven one, at the
     * likeliest port that speaks HTTPS. The caller must close it.
     *
     * @param ports the likeliest first
     * @throws IOException if no port has answered; it is the error of the likeliest endpoint
     */
    public PeerConnection connect(Peer peer, List<Integer> ports, List<Key> keys, Deadline deadline)
            throws IOException {
        if (peer.addresses.isEmpty()) {
            throw new IOException(peer.name + " has no address");
        }
        List<Endpoint> endpoints = ports.stream()
                .flatMap(port -> peer.addresses.stream().map(address -> new Endpoint(address, port)))
                .distinct()
                .toList();
        PeerConnection found = new Search(peer, endpoints, keys, deadline).run();
        if (found.isProven()) {
            remembered.put(peer.name, found.endpoint());
        }
        return found;
    }

    /** Loads the classes of TLS without using the network. */
    public void warmUp() throws IOException {
        unverified.warmUp();
    }

    /** Tries the endpoints with overlapping attempts, as RFC 8305 does. Only the attempts themselves run in other threads. */
    private final class Search {
        private final Peer peer;
        private final List<Endpoint> endpoints;
        private final List<Key> keys;
        private final Deadline deadline;
        private final BlockingQueue<Outcome> arrivals = new LinkedBlockingQueue<>();
        private final List<Outcome> outcomes = new ArrayList<>();
        private final Map<Endpoint, Socket> sockets = new HashMap<>();
        private long startedNanos;

        Search(Peer peer, List<Endpoint> endpoints, List<Key> keys, Deadline deadline) {
            this.peer = peer;
            this.endpoints = endpoints;
            this.keys = keys;
            this.deadline = deadline;
        }

        PeerConnection run() throws IOException {
            try {
                PeerConnection found = find();
                sockets.remove(found.endpoint());
                return found;
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            } finally {
                for (Socket socket : sockets.values()) {
                    socket.close();
                }
            }
        }

        private PeerConnection find() throws IOException, InterruptedException {
            Endpoint last = remembered.get(peer.name);
            List<Endpoint> waiting = new ArrayList<>(endpoints);
            waiting.sort(Comparator.comparing(endpoint -> !endpoint.equals(last)));
            while (outcomes.size() < endpoints.size() && !deadline.isOver()) {
                if (!waiting.isEmpty() && isNextDue()) {
                    start(waiting.removeFirst());
                }
                Outcome outcome = arrivals.poll(POLL_MS, TimeUnit.MILLISECONDS);
                if (outcome != null) {
                    outcomes.add(outcome);
                    Optional<PeerConnection> found =
                            connections().filter(PeerConnection::isProven).findFirst();
                    if (found.isPresent()) {
                        return found.get();
                    }
                }
            }
            return connections()
                    .min(Comparator.comparing(connection -> !connection.isQuorateApi()))
                    .orElseThrow(this::failure);
        }

        private boolean isNextDue() {
            List<Socket> pending = sockets.entrySet().stream()
                    .filter(attempt -> !hasEnded(attempt.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
            Duration headStart = pending.stream().anyMatch(Socket::isConnected) ? AFTER_CONNECTED : BEFORE_CONNECTED;
            return pending.isEmpty() || System.nanoTime() - startedNanos >= headStart.toNanos();
        }

        private boolean hasEnded(Endpoint endpoint) {
            return outcomes.stream().anyMatch(outcome -> outcome.endpoint.equals(endpoint));
        }

        /** Returns the connections so far, the likeliest first. */
        private Stream<PeerConnection> connections() {
            return outcomes.stream()
                    .sorted(Comparator.comparingInt(outcome -> endpoints.indexOf(outcome.endpoint)))
                    .map(Outcome::connection)
                    .filter(Objects::nonNull);
        }

        private IOException failure() {
            return outcomes.stream()
                    .filter(outcome -> outcome.endpoint.equals(endpoints.getFirst()))
                    .map(Outcome::failure)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseGet(deadline::exceeded);
        }

        private void start(Endpoint endpoint) {
            Socket socket = new Socket(Proxy.NO_PROXY);
            sockets.put(endpoint, socket);
            startedNanos = System.nanoTime();
            Thread.ofPlatform().daemon().name("peer").start(() -> arrivals.add(attempt(endpoint, socket)));
        }

        /** The end of the search closes the socket, which ends any wait in here. */
        private Outcome attempt(Endpoint endpoint, Socket socket) {
            try {
                socket.connect(
                        new InetSocketAddress(NameResolver.numeric(endpoint.address), endpoint.port),
                        Math.toIntExact(connectTimeout.toMillis()));
                socket.setTcpNoDelay(true);
                PeerConnection connection = new PeerConnection(endpoint, socket, unverified);
                connection.requestProof(peer.name, keys);
                return new Outcome(endpoint, connection, null);
            } catch (IOException e) {
                return new Outcome(endpoint, null, e);
            } catch (RuntimeException e) {
                return new Outcome(endpoint, null, new IOException(e.toString(), e));
            }
        }
    }
}
