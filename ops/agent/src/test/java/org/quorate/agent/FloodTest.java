package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.management.linux.LinuxManagedHost;

/**
 * Takes the service to each of its limits and to ten times that. Its JVM has a quarter of the heap that the package gives it, and exits
 * when that is used up. After each flood, a node and another stranger must get an answer while the flood's connections are still open.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class FloodTest {
    private static final String FACTS = "GET /api2/json/quorate/facts HTTP/1.1\r\nHost: a\r\n\r\n";

    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final Path root = Files.createTempDirectory("flood");
    private final Process service;
    private final int port;
    private final String ticket;

    /** Each flood has its own addresses, because the server may not have noticed the end of the previous one. */
    private int network = 3;

    FloodTest() throws Exception {
        service = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dslf4j.internal.verbosity=ERROR",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FloodedService.class.getName(),
                        root.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String[] words = service.inputReader(UTF_8).readLine().split(" ", -1);
        port = Integer.parseInt(words[0]);
        ticket = words[1];
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "n1",
                SelfSignedCertificate.of(root.resolve("tls.pem"), "n1", Assertions::fail)
                        .chain()
                        .getFirst());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("SunX509");
        trust.init(trusted);
        tls.init(null, trust.getTrustManagers(), null);
    }

    @AfterEach
    void othersAreStillServed() throws IOException {
        try {
            assertThat(status("127.1.0.1", FACTS)).isEqualTo(200);
            assertThat(status("127.2.0.1", "GET /metrics HTTP/1.0\r\n\r\n")).isEqualTo(200);
            assertThat(service.isAlive()).isTrue();
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
            sockets.clear();
            network++;
        }
    }

    @AfterAll
    void stop() throws Exception {
        service.destroyForcibly().waitFor();
        LinuxManagedHost.INSTANCE.files().deleteTree(root);
    }

    private Socket connect(String from) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4096);
        socket.setTcpNoDelay(true);
        socket.bind(new InetSocketAddress(InetAddress.ofLiteral(from), 0));
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
    }

    /** Returns the status, or 0 if the server has closed the connection. The rest of the response is left unread. */
    private int status(String from, String request) throws IOException {
        Socket socket = tls.getSocketFactory().createSocket(connect(from), "127.0.0.1", port, true);
        try {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            String start = new String(socket.getInputStream().readNBytes(12), UTF_8);
            return start.isEmpty() ? 0 : Integer.parseInt(start.substring(9));
        } catch (SocketException | SSLException closed) {
            return 0;
        }
    }

    private List<Integer> statuses(int count, int clients, String request) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(30)) {
            List<Callable<Integer>> requests = IntStream.range(0, count)
                    .<Callable<Integer>>mapToObj(i -> () -> status(stranger(i % clients), request))
                    .toList();
            return threads.invokeAll(requests).stream().map(Future::resultNow).toList();
        }
    }

    private static boolean isClosedByServer(Socket socket) throws IOException {
        socket.setSoTimeout(1);
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException stillOpen) {
            return false;
        }
    }

    private String stranger(int number) {
        return "127." + network + '.' + number / 250 + '.' + (1 + number % 250);
    }

    private static String post(String path, String headers, String body) {
        return "POST /api2/json" + path + " HTTP/1.0\r\n" + headers + "Content-Length: " + body.length() + "\r\n\r\n"
                + body;
    }

    @ParameterizedTest
    @CsvSource({"64, 1, 64", "640, 1, 64", "256, 4, 256", "2560, 2560, 256"})
    void idleConnections(int count, int clients, int limit) throws IOException {
        Queue<Socket> open = new ArrayDeque<>();
        for (int i = 0; i < count; i++) {
            open.add(connect(stranger(i % clients)));
        }
        // Jetty opens connections in parallel, so those still under way could displace a later one of their client.
        while (open.size() > limit) {
            Socket socket = open.remove();
            if (!isClosedByServer(socket)) {
                open.add(socket);
            }
        }
        assertThat(status(stranger(0), "GET / HTTP/1.0\r\n\r\n")).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"64, 1"})
    void requestsWhoseResponsesAreNotRead(int count, int clients) throws Exception {
        assertThat(statuses(count, clients, FACTS.repeat(20))).contains(200).isSubsetOf(0, 200);
    }

    @ParameterizedTest
    @Tag("soak")
    @Timeout(1200)
    @CsvSource({"300, 20", "640, 1", "2560, 40"})
    void manyMoreOfThose(int count, int clients) throws Exception {
        requestsWhoseResponsesAreNotRead(count, clients);
    }

    @ParameterizedTest
    @ValueSource(ints = {8 << 10, 80 << 10, 256 << 10})
    void anonymousFormsWithManyNames(int bytes) throws Exception {
        String form = IntStream.range(0, bytes / 2)
                .mapToObj(i -> Integer.toString(i, 36))
                .collect(Collectors.joining("&"));
        assertThat(statuses(60, 1, post("/access/ticket", "", form.substring(0, bytes))))
                .contains(400)
                .isSubsetOf(0, 400);
    }

    @ParameterizedTest
    @ValueSource(ints = {256 << 10, 2560 << 10})
    void largeJsonOfRoot(int bytes) throws Exception {
        String login = "Cookie: PVEAuthCookie=" + ticket + "\r\nContent-Type: application/json\r\n";
        // The first login reads the keys. Beside a flood, that can take longer than a request waits for them.
        assertThat(status("127.1.0.1", post("/version", login, "{}").replaceFirst("POST", "GET")))
                .isEqualTo(200);
        String json = "{\"a\":[" + "{},".repeat(bytes / 3 - 3) + "1]}";
        assertThat(statuses(60, 1, post("/version", login, json).replaceFirst("POST", "GET")))
                .isSubsetOf(0, 400);
    }
}
