package org.quorate.agent.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class HttpServerTest {
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration LONG = Duration.ofMinutes(5);

    private final BlockingQueue<IOException> failedWrites = new LinkedBlockingQueue<>();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private volatile Client client = Client.of(InetAddress.getLoopbackAddress(), _ -> false);

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    private void answer(Exchange exchange) throws IOException {
        switch (exchange.path()) {
            case "/endless" -> {
                try {
                    while (true) {
                        exchange.stream(new byte[1 << 16]);
                    }
                } catch (IOException e) {
                    failedWrites.add(e);
                }
            }
            case "/refuse" -> {
                exchange.setReason("no\r\nSet-Cookie: é\n");
                exchange.send(403, "body".getBytes(UTF_8));
            }
            default -> exchange.send(200, (exchange.path() + ' ').getBytes(UTF_8), exchange.body(10));
        }
    }

    private HttpServer server(Duration request, Duration response) throws IOException {
        HttpServer server = new HttpServer(
                this::answer, null, _ -> client, new HttpServer.Timeouts(request, response), Assertions::fail);
        resources.add(server);
        server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return server;
    }

    private Socket send(HttpServer server, String text) throws IOException {
        InetSocketAddress address = server.addresses().iterator().next();
        Socket socket = new Socket(address.getAddress(), address.getPort());
        resources.add(socket);
        socket.getOutputStream().write(text.getBytes(UTF_8));
        return socket;
    }

    private String ask(HttpServer server, String line) throws IOException {
        return new String(
                send(server, line + " HTTP/1.0\r\n\r\n").getInputStream().readAllBytes(), UTF_8);
    }

    @Test
    void theReasonIsOneLineOfTheStatus() throws IOException {
        HttpServer server = server(LONG, LONG);
        assertThat(ask(server, "GET /refuse"))
                .startsWith("HTTP/1.1 403 no  Set-Cookie:  \r\n")
                .contains("Server: Quorate")
                .endsWith("body");
        assertThat(ask(server, "HEAD /refuse")).contains("Content-Length: 4").endsWith("\r\n\r\n");
    }

    @Test
    void pathsOfProxmoxsClientsArriveWhole() throws IOException {
        assertThat(ask(server(LONG, LONG), "GET /tasks/UPID%3An1:root%40pam!t+1:/log"))
                .endsWith("/tasks/UPID:n1:root@pam!t+1:/log ");
    }

    @ParameterizedTest
    @CsvSource({"16000, 200", "17000, 414"})
    void headersAreLimited(int bytes, int status) throws IOException {
        assertThat(ask(server(LONG, LONG), "GET /?" + "x".repeat(bytes))).startsWith("HTTP/1.1 " + status);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /?",
                "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n1;",
                "GET / HTTP/1.1\r\nHost: a\r\n\r\nGET /"
            })
    void aRequestThatTricklesIsCutOff(String start) throws IOException {
        Socket socket = send(server(SHORT, LONG), start);
        assertThatThrownBy(() -> {
                    while (true) {
                        socket.getOutputStream().write('x');
                        Thread.sleep(50);
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Test
    void aClientThatDoesNotReadIsCutOffAndHoldsUpNobody() throws Exception {
        HttpServer patient = server(LONG, LONG);
        send(patient, "GET /endless HTTP/1.0\r\n\r\n");
        assertThat(ask(patient, "GET /")).startsWith("HTTP/1.1 200");

        send(server(LONG, SHORT), "GET /endless HTTP/1.0\r\n\r\n");
        assertThat(failedWrites.take()).isNotNull();
    }

    @Test
    void theWatchdogIsFedThroughTheServersThreads() throws Exception {
        CompletableFuture<String> thread = new CompletableFuture<>();
        server(LONG, LONG)
                .whenResponsive(() -> thread.complete(Thread.currentThread().getName()));
        assertThat(thread.get()).matches("http-\\d+");
    }

    @Test
    void aReservedListenerServesOnlyNodes() throws IOException {
        HttpServer server = server(LONG, LONG);
        client = new Client("stranger", Client.Kind.STRANGER);
        Socket earlier = send(server, "GET / HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(earlier.getInputStream().read()).isEqualTo('H');
        server.reserveForNodes(server.addresses()::contains);
        assertThat(earlier.getInputStream().readAllBytes()).isNotEmpty();
        assertThat(send(server, "").getInputStream().read()).isEqualTo(-1);
        client = new Client("node", Client.Kind.NODE);
        assertThat(ask(server, "GET /")).startsWith("HTTP/1.1 200");
    }

    @Test
    void aListenerCanBeClosedAndOpenedAgain() throws IOException {
        HttpServer server = server(LONG, LONG);
        InetSocketAddress address = server.addresses().iterator().next();
        Socket idle = send(server, "GET / HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(idle.getInputStream().read()).isEqualTo('H');
        assertThatThrownBy(() -> server.listen(address)).hasMessageContaining("in use");
        server.stopListening(address);
        assertThat(idle.getInputStream().readAllBytes()).isNotEmpty();
        server.listen(address);
        assertThat(ask(server, "GET /")).startsWith("HTTP/1.1 200");
    }
}
