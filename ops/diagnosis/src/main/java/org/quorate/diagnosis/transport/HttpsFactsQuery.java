package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.probe.PmxcfsProbe;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.ha.store.Members;
import org.quorate.host.ApiClient;
import org.quorate.host.ApiSettings;
import org.quorate.posix.net.NameResolver;

/**
 * Asks the quorate-api service of one node for its facts. The connection accepts any certificate, because a broken node must still be
 * able to report; it carries nothing but the query. The answer counts as proven if the node shows that it has the authkey, or presents the
 * certificate that the local {@code /etc/pve} has for it.
 */
final class HttpsFactsQuery {
    /** The head start that each link has over the next one. */
    private static final int STAGGER_MS = 100;

    private static final int CONNECT_MS = 1500;

    /** The head start of the likeliest port, which saves pveproxy most of the requests that it would refuse. */
    private static final Duration PORT_HEAD_START = Duration.ofMillis(700);

    /** Setting up TLS takes a new JVM half a second, so one thread does it, once, while the first connections are opened. */
    private static final Future<ApiClient> CLIENT = ProbeDeadline.begin("tls", ApiClient::unverified);

    /** Where each node has last given a proven answer, by its name. */
    private static final Map<String, Endpoint> REMEMBERED = new ConcurrentHashMap<>();

    private record Endpoint(String address, int port) {}

    /** The result of asking one port. It has no answer if that failed. */
    private record Outcome(int port, @Nullable NodeQueryResult answer, String failure) {}

    private final NodePaths site;
    private final CorosyncSettings own;
    private final CorosyncSettings.ConfiguredNode node;
    private final boolean isRoutine;
    private final ProbeDeadline deadline;

    /**
     * Prepares a query.
     *
     * @param own the local corosync.conf, which names the authkey
     */
    HttpsFactsQuery(
            NodePaths site,
            CorosyncSettings own,
            CorosyncSettings.ConfiguredNode node,
            boolean isRoutine,
            ProbeDeadline deadline) {
        this.site = site;
        this.own = own;
        this.node = node;
        this.isRoutine = isRoutine;
        this.deadline = deadline;
    }

    /** Asks the ports that the service may have: that of this node's service, and the two defaults. */
    NodeQueryResult ask() throws IOException {
        Endpoint known = REMEMBERED.get(node.name());
        int local = ApiSettings.localPort();
        return ask(Stream.of(
                        known == null ? local : known.port,
                        local,
                        ApiSettings.PORT_BESIDE_PVEPROXY,
                        ApiSettings.STANDARD_PORT)
                .distinct()
                .toList());
    }

    /** Returns the first proven answer, or else an unproven one. The ports are asked in parallel, because any of them may stall. */
    NodeQueryResult ask(List<Integer> ports) throws IOException {
        BlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();
        List<Outcome> received = new ArrayList<>();
        start(ports.getFirst(), outcomes);
        Outcome next = poll(
                outcomes,
                ProbeDeadline.of(Collections.min(List.of(PORT_HEAD_START, deadline.left())), deadline.limit()));
        if (next == null || !isProven(next)) {
            ports.stream().skip(1).forEach(port -> start(port, outcomes));
        }
        while (next != null || (next = poll(outcomes, deadline)) != null) {
            if (next.answer != null && isProven(next)) {
                REMEMBERED.put(node.name(), new Endpoint(next.answer.address(), next.port));
                return next.answer;
            }
            received.add(next);
            if (received.size() == ports.size()) {
                break;
            }
            next = null;
        }
        received.sort(Comparator.comparingInt(outcome -> ports.indexOf(outcome.port)));
        for (Outcome outcome : received) {
            if (outcome.answer != null) {
                return outcome.answer;
            }
        }
        boolean hasFirst = !received.isEmpty() && received.getFirst().port == ports.getFirst();
        throw new IOException("port " + ports.getFirst() + ": "
                + (hasFirst ? received.getFirst().failure : deadline.exceeded().getMessage()));
    }

    private static boolean isProven(Outcome outcome) {
        return outcome.answer != null && !outcome.answer.unproven();
    }

    private static @Nullable Outcome poll(BlockingQueue<Outcome> outcomes, ProbeDeadline until)
            throws InterruptedIOException {
        try {
            Outcome next;
            do {
                next = outcomes.poll(until.nextWaitNanos(), TimeUnit.NANOSECONDS);
            } while (next == null && !until.isOver());
            return next;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private void start(int port, BlockingQueue<Outcome> outcomes) {
        Future<Boolean> _ = ProbeDeadline.begin("asking", () -> {
            try {
                return outcomes.add(new Outcome(port, query(new Endpoint(openAddress(port), port)), ""));
            } catch (IOException | RuntimeException e) {
                return outcomes.add(new Outcome(port, null, String.valueOf(e.getMessage())));
            }
        });
    }

    /** Falls back to the address of the node's name, because pve-firewall admits only the management network to the port. */
    private String openAddress(int port) throws IOException {
        Endpoint known = REMEMBERED.get(node.name());
        List<String> links = List.copyOf(node.addresses().values());
        if (known != null && !links.contains(known.address)) {
            return firstOpen(
                    Stream.concat(managementAddress(site, node, deadline).stream(), links.stream())
                            .toList(),
                    port);
        }
        try {
            return firstOpen(links, port);
        } catch (IOException closed) {
            Optional<String> other =
                    port == ApiSettings.STANDARD_PORT ? Optional.empty() : managementAddress(site, node, deadline);
            if (other.isEmpty() || links.contains(other.get())) {
                throw closed;
            }
            return firstOpen(List.of(other.get()), port);
        }
    }

    static Optional<String> managementAddress(
            NodePaths site, CorosyncSettings.ConfiguredNode node, ProbeDeadline deadline) {
        try {
            return Members.parse(PmxcfsProbe.firstOf(site, deadline, Members.FILE))
                    .addressOf(node.name())
                    .filter(address -> IpAddress.parse(address) != null);
        } catch (IOException noMount) {
            return Optional.empty();
        }
    }

    /** Returns the first address that accepts a connection. They are tried in parallel, so that a dead link does not use up the time. */
    private String firstOpen(List<String> addresses, int port) throws IOException {
        CompletableFuture<String> first = new CompletableFuture<>();
        AtomicInteger left = new AtomicInteger(addresses.size());
        for (String address : addresses) {
            Future<Boolean> _ = ProbeDeadline.begin("connecting", () -> {
                Thread.sleep((long) STAGGER_MS * addresses.indexOf(address));
                try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                    if (!first.isDone()) {
                        socket.connect(new InetSocketAddress(NameResolver.numeric(address), port), CONNECT_MS);
                    }
                    return first.complete(address);
                } catch (IOException e) {
                    return left.decrementAndGet() == 0 && first.completeExceptionally(e);
                }
            });
        }
        return deadline.await(first);
    }

    private NodeQueryResult query(Endpoint endpoint) throws IOException {
        long sentMs = System.currentTimeMillis();
        String challenge = UUID.randomUUID().toString();
        InetAddress server = InetAddress.ofLiteral(NameResolver.numeric(endpoint.address));
        ApiClient.Response response =
                request(deadline.await(CLIENT).onPort(endpoint.port), server.getHostAddress(), challenge);
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException(
                    "HTTP status " + response.status() + ": the service is not quorate-api, or is an older release");
        }
        String shown = response.headers().getOrDefault(FactsProof.PROOF_HEADER, "");
        boolean isProven = FactsProof.of(own, challenge, server, response.body())
                        .filter(shown::equals)
                        .isPresent()
                || hasCertificate(response.fingerprint());
        return FactsClient.result(node, endpoint.address, response.body(), "/data", sentMs, isProven);
    }

    private ApiClient.Response request(ApiClient client, String host, String challenge) throws IOException {
        CountDownLatch arrival = new CountDownLatch(1);
        LoadQuery.accompany(
                arrival,
                deadline,
                () -> client.send(
                        host, "GET", LoadQuery.PATH, Map.of(), Map.of(), limits(LoadQuery.MAX_RESPONSE_BYTES)));
        try {
            return client.send(
                    host,
                    "GET",
                    FactsResponse.PATH,
                    Map.of(),
                    Map.of(
                            FactsProof.CHALLENGE_HEADER,
                            challenge,
                            FactsResponse.BUDGET_HEADER,
                            FactsResponse.budgetHeader(deadline.left()),
                            FactsResponse.ROUTINE_HEADER,
                            Boolean.toString(isRoutine),
                            FactsResponse.LIMIT_HEADER,
                            FactsResponse.limitHeader(deadline)),
                    limits(FactsJson.MAX_RESPONSE_BYTES));
        } finally {
            arrival.countDown();
        }
    }

    /** The timeouts of a request cannot follow the deadline, so they allow for its limit. Nobody waits that long. */
    private ApiClient.Limits limits(int bodyBytes) {
        return new ApiClient.Limits(deadline.limit(), deadline.limit(), bodyBytes);
    }

    private boolean hasCertificate(String fingerprint) {
        String directory = "nodes/" + node.name() + '/';
        try {
            String pem = PmxcfsProbe.firstOf(
                    site, deadline.less(100), directory + "pveproxy-ssl.pem", directory + "pve-ssl.pem");
            return ApiClient.fingerprint(CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(pem.getBytes(UTF_8))))
                    .equals(fingerprint);
        } catch (IOException | CertificateException noneKnown) {
            return false;
        }
    }

    /** Loads the TLS classes by creating the first message of a handshake. */
    static void warmUp() throws IOException {
        ProbeDeadline.of(Duration.ofMinutes(5)).await(CLIENT).warmUp();
    }
}
