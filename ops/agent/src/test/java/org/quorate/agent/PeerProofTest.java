package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.http.Client;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpServer;
import org.quorate.host.ApiClient;
import org.quorate.host.PeerClient;
import org.quorate.host.PeerConnection;
import org.quorate.host.PeerProof;
import org.quorate.host.PeerProof.Kind;
import org.quorate.management.keys.JoinToken;

/** The service of the node n1 over real TLS, and impostors that have its certificate and its TLS key. */
class PeerProofTest {
    private static final String HOST = "127.0.0.1";
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final ApiClient.Limits LIMITS = new ApiClient.Limits(LONG, LONG, 1 << 20);
    private static final String AUTHKEY = "a".repeat(128);
    private static final String ONLY_FOR_ROOT = "/access/users/root@pam/token";

    private final FakeService service;
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final List<HttpServer> servers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final PeerClient client = new PeerClient(LONG);
    private final List<String> overheard = new CopyOnWriteArrayList<>();
    private final String ticketKey;
    private final int port;

    PeerProofTest(@TempDir Path root) throws Exception {
        service = new FakeService(root);
        service.put("/etc/corosync/authkey", AUTHKEY);
        ticketKey = service.text("/etc/pve/priv/authkey.key");
        CertificateAndKey own = SelfSignedCertificate.of(root.resolve("tls.pem"), "n1", _ -> {});
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("n1", own.key(), new char[0], own.chain().toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        tls.init(keys.getKeyManagers(), null, null);
        port = serve(service.router);
    }

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        for (HttpServer server : servers) {
            server.close();
        }
    }

    private int serve(Exchange.Handler handler) throws IOException {
        HttpServer server =
                new HttpServer(handler, tls, from -> Client.of(from, _ -> false), HttpServer.Timeouts.USUAL, bug -> {
                    throw bug;
                });
        servers.add(server);
        return server.listen(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0))
                .getPort();
    }

    /** Answers as pveproxy does, which does not know the request for a proof. */
    private void answerWithoutProof(Exchange exchange) throws IOException {
        overheard.add(exchange.path() + ' ' + exchange.header(PeerProof.CLIENT_HEADER));
        exchange.send(404);
    }

    private static PeerClient.Key key(Kind kind, String secret) {
        return new PeerClient.Key(kind, () -> secret.getBytes(UTF_8));
    }

    private PeerConnection connect(PeerClient.Peer peer, List<Integer> ports, PeerClient.Key... keys)
            throws IOException {
        return client.connect(peer, ports, List.of(keys), PeerClient.Deadline.after(LONG));
    }

    private PeerConnection connect(int at, PeerClient.Key... keys) throws IOException {
        return connect(new PeerClient.Peer("n1.example", List.of(HOST)), List.of(at), keys);
    }

    private int status(PeerClient.Key key, String path) throws IOException {
        try (PeerConnection connection = connect(port, key)) {
            assertThat(connection.isProven()).isTrue();
            return connection.send("GET", path, Map.of(), Map.of(), LIMITS).status();
        }
    }

    private boolean isProven(int at, PeerClient.Key... keys) throws IOException {
        try (PeerConnection connection = connect(at, keys)) {
            return connection.isProven();
        }
    }

    /** All connections but the first resume a TLS session. */
    @Test
    void onlyTheTicketKeyMakesTheClientRoot() throws IOException {
        String invited = JoinToken.userOf("token");
        service.put(JoinToken.DIRECTORY + "/" + invited.split("@", -1)[0], "99999999999");
        service.put(JoinToken.KEYS + "/" + invited.split("@", -1)[0], "derived");
        assertThat(status(key(Kind.TICKET_KEY, ticketKey), ONLY_FOR_ROOT)).isEqualTo(200);
        assertThat(status(key(Kind.TICKET_KEY, ticketKey), ONLY_FOR_ROOT)).isEqualTo(200);
        assertThat(status(key(Kind.AUTHKEY, AUTHKEY), ONLY_FOR_ROOT)).isEqualTo(401);
        assertThat(status(key(Kind.JOIN_TOKEN, "derived"), ONLY_FOR_ROOT)).isEqualTo(403);
        assertThat(status(key(Kind.JOIN_TOKEN, "derived"), "/cluster/config/apiversion"))
                .isEqualTo(200);
        assertThat(isProven(port, key(Kind.JOIN_TOKEN, invited)))
                .as("the name that a log shows")
                .isFalse();
    }

    @Test
    void aNodeWithAnotherAuthkeyProvesTheNextKey() throws IOException {
        PeerClient.Key other = key(Kind.AUTHKEY, "b".repeat(128));
        assertThat(isProven(port, other)).isFalse();
        assertThat(isProven(port, other, key(Kind.TICKET_KEY, ticketKey))).isTrue();
    }

    @Test
    void theAuthkeysAreThoseThatABrokenCorosyncConfNames() throws IOException {
        String next = "n".repeat(128);
        service.put("/etc/corosync/authkey.next", next);
        assertThat(isProven(port, key(Kind.AUTHKEY, next))).isFalse();
        service.put("/etc/corosync/corosync.conf", "totem {\n  secondary_keyfile: /etc/corosync/authkey.next\n");
        assertThat(isProven(port, key(Kind.AUTHKEY, next))).isTrue();
        assertThat(isProven(port, key(Kind.AUTHKEY, AUTHKEY))).isTrue();
        service.put("/etc/corosync/corosync.conf", "totem {\n  keyfile: /etc/corosync/authkey.next\n");
        assertThat(isProven(port, key(Kind.AUTHKEY, AUTHKEY))).isFalse();
    }

    @Test
    void aKeyThatCouldBeGuessedProvesNothing() throws IOException {
        for (String weak : List.of("", "short")) {
            service.put("/etc/corosync/authkey", weak);
            assertThat(isProven(port, key(Kind.AUTHKEY, weak))).isFalse();
        }
    }

    @Test
    void anImpostorCannotPassOnTheProofsOfTheRealService() throws IOException {
        int impostor = serve(exchange -> {
            FakeExchange real = service.send(new FakeExchange("GET " + exchange.path(), "", HOST)
                    .with(PeerProof.KIND_HEADER, exchange.header(PeerProof.KIND_HEADER)));
            overheard.add(real.responseHeader(PeerProof.SERVER_HEADER));
            real.responseHeaders.forEach(exchange::setHeader);
            exchange.send(200);
        });
        assertThat(isProven(impostor, key(Kind.TICKET_KEY, ticketKey))).isFalse();
        assertThat(overheard).singleElement().asString().hasSize(64);
    }

    @Test
    void theProofOfARequestIsRefusedOnAnotherConnection() throws IOException {
        int overhearing = serve(exchange -> {
            overheard.add(exchange.header(PeerProof.CLIENT_HEADER));
            service.router.handle(exchange);
        });
        try (PeerConnection connection = connect(overhearing, key(Kind.TICKET_KEY, ticketKey))) {
            assertThat(connection
                            .send("GET", ONLY_FOR_ROOT, Map.of(), Map.of(), LIMITS)
                            .status())
                    .isEqualTo(200);
        }
        Map<String, String> stolen =
                Map.of(PeerProof.KIND_HEADER, Kind.TICKET_KEY.word(), PeerProof.CLIENT_HEADER, overheard.getLast());
        try (PeerConnection connection = connect(port, key(Kind.TICKET_KEY, "unknown"))) {
            assertThat(connection
                            .send("GET", ONLY_FOR_ROOT, Map.of(), stolen, LIMITS)
                            .reason())
                    .isEqualTo("permission denied - invalid proof");
        }
    }

    /** The relay has the address of n2, and forwards the TCP connection to n1. That is also what NAT in front of n1 does. */
    @Test
    void aRelayCannotMakeOneNodeAnswerForAnother() throws IOException {
        try (ServerSocket relay = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.2"))) {
            Future<?> _ = threads.submit(() -> {
                while (true) {
                    Socket from = relay.accept();
                    Socket to = new Socket(InetAddress.ofLiteral(HOST), port);
                    Future<?> _ = threads.submit(() -> pass(from, to));
                    Future<?> _ = threads.submit(() -> pass(to, from));
                }
            });
            for (String name : List.of("n2", "n1")) {
                try (PeerConnection connection = connect(
                        new PeerClient.Peer(name, List.of("127.0.0.2")),
                        List.of(relay.getLocalPort()),
                        key(Kind.AUTHKEY, AUTHKEY))) {
                    assertThat(connection.isProven()).isEqualTo(name.equals("n1"));
                }
            }
        }
    }

    private static long pass(Socket from, Socket to) throws IOException {
        try (InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            return in.transferTo(out);
        }
    }

    @Test
    void anImpostorOnTheLikeliestPortDoesNotHideTheServiceAndIsSentNothing() throws IOException {
        int impostor = serve(this::answerWithoutProof);
        try (PeerConnection connection = connect(
                new PeerClient.Peer("n1", List.of(HOST)), List.of(impostor, port), key(Kind.TICKET_KEY, ticketKey))) {
            assertThat(connection.isProven()).isTrue();
        }
        assertThat(overheard).containsExactly("/peer ");
    }

    @Test
    void anOldNodeIsFoundAtTheLikeliestPortEvenIfAnotherAnswersFirst() throws IOException {
        CountDownLatch overtaken = new CountDownLatch(1);
        int slow = serve(exchange -> {
            try {
                overtaken.await();
            } catch (InterruptedException stop) {
                throw new IOException(stop);
            }
            answerWithoutProof(exchange);
        });
        int fast = serve(exchange -> {
            answerWithoutProof(exchange);
            overtaken.countDown();
        });
        try (PeerConnection connection =
                connect(new PeerClient.Peer("n1", List.of(HOST)), List.of(slow, fast), key(Kind.AUTHKEY, AUTHKEY))) {
            assertThat(connection.endpoint().port()).isEqualTo(slow);
            assertThat(connection
                            .send("GET", "/version", Map.of(), Map.of(), LIMITS)
                            .status())
                    .isEqualTo(404);
        }
        assertThat(overheard).last().isEqualTo("/api2/json/version ");
    }

    @Test
    void aPortThatStallsDelaysOnlyTheSearchThatHasNoOther() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.ofLiteral(HOST))) {
            PeerClient.Peer peer = new PeerClient.Peer("n1", List.of(HOST));
            try (PeerConnection connection =
                    connect(peer, List.of(silent.getLocalPort(), port), key(Kind.AUTHKEY, AUTHKEY))) {
                assertThat(connection.isProven()).isTrue();
            }
            assertThatThrownBy(() -> client.connect(
                            peer,
                            List.of(silent.getLocalPort()),
                            List.of(key(Kind.AUTHKEY, AUTHKEY)),
                            PeerClient.Deadline.after(Duration.ofSeconds(1))))
                    .hasMessage("no answer within 1 s");
        }
    }

    @Test
    void aResponseThatIsTooLargeAndAPathWithALineBreakAreRefused() throws IOException {
        try (PeerConnection connection = connect(port, key(Kind.TICKET_KEY, ticketKey))) {
            assertThatThrownBy(() ->
                            connection.send("GET", "/version", Map.of(), Map.of(), new ApiClient.Limits(LONG, LONG, 5)))
                    .hasMessage("the response is larger than 5 bytes");
        }
        try (PeerConnection connection = connect(port, key(Kind.TICKET_KEY, ticketKey))) {
            assertThatThrownBy(() -> connection.send("GET", "/version\r\nX: y", Map.of(), Map.of(), LIMITS))
                    .hasMessageContaining("not valid in a URI");
        }
    }
}
