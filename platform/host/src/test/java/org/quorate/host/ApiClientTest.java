package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server has a self-signed certificate for another name. OpenSSL has made it and has computed its fingerprint. */
class ApiClientTest {
    private static final String FINGERPRINT =
            "40:BC:CE:AD:C3:09:99:FD:49:0E:A4:BD:D4:61:01:B5:68:D2:F9:5A:80:18:36:66:EB:32:A5:89:D4:CD:00:5C";
    private static final String HOST = "127.0.0.1";
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final ApiClient.Limits LIMITS = new ApiClient.Limits(LONG, LONG, 13);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0), 0);
    private final HttpsServer beside = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0), 0);
    private final int port = server.getAddress().getPort();
    private final ApiClient client = client(FINGERPRINT.toLowerCase(Locale.ROOT));

    ApiClientTest() throws IOException, GeneralSecurityException {
        char[] password = "test".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream file = ApiClientTest.class.getResourceAsStream("/server.p12")) {
            store.load(file, password);
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", this::serve);
        server.start();
        beside.setHttpsConfigurator(new HttpsConfigurator(tls));
        beside.createContext("/", exchange -> {
            try (exchange) {
                requests.add("beside");
                exchange.getResponseHeaders().set("Server", ApiClient.SERVER);
                exchange.sendResponseHeaders(
                        exchange.getRequestURI().getPath().contains("unknown-ticket") ? 401 : 200, -1);
            }
        });
        beside.start();
    }

    private ApiClient client(@Nullable String fingerprint) {
        return new ApiClient(List.of(port), port, ApiClient.tls(fingerprint));
    }

    @AfterEach
    void stop() {
        server.stop(0);
        beside.stop(0);
    }

    /** The last segment of the path is the status to send, or says how the server fails. */
    private void serve(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestMethod() + ' ' + exchange.getRequestURI() + " ["
                + new String(exchange.getRequestBody().readAllBytes(), UTF_8) + "] "
                + exchange.getRequestHeaders().getFirst("Cookie"));
        String wanted = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
        if (wanted.equals("drop")) {
            throw new IOException("the server closes the connection without a response");
        }
        if (wanted.equals("drip")) {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(' ');
                exchange.getResponseBody().flush();
                LockSupport.parkNanos(20_000_000);
            }
        }
        if (!wanted.equals("stall")) {
            try (exchange) {
                exchange.getResponseHeaders().set("Location", "/200");
                exchange.sendResponseHeaders(Integer.parseInt(wanted), 0);
                exchange.getResponseBody().write("0123456789abc".getBytes(UTF_8));
            }
        }
    }

    private ApiClient.Response send(ApiClient sender, String method, String path) throws IOException {
        return sender.send(HOST, method, path, Map.of("a", "b c&é"), Map.of("Cookie", "x=y"), LIMITS);
    }

    @Test
    void parametersAreTheFormOfAPostAndTheQueryOfOtherRequests() throws IOException {
        for (String method : List.of("POST", "GET", "DELETE")) {
            assertThat(send(client, method, "/200").status()).isEqualTo(200);
        }
        assertThat(requests)
                .containsExactly(
                        "POST /api2/json/200 [a=b+c%26%C3%A9] x=y",
                        "GET /api2/json/200?a=b+c%26%C3%A9 [] x=y", "DELETE /api2/json/200?a=b+c%26%C3%A9 [] x=y");
    }

    @Test
    void everyStatusIsReturnedWithItsBodyAndNoRedirectIsFollowed() throws IOException {
        for (int status : List.of(200, 302, 401, 501)) {
            ApiClient.Response response = send(client, "POST", "/" + status);
            assertThat(response.status()).isEqualTo(status);
            assertThat(response.reason()).isNotEmpty();
            assertThat(response.body()).asString(UTF_8).isEqualTo("0123456789abc");
            assertThat(response.fingerprint()).isEqualTo(FINGERPRINT);
        }
        assertThat(requests).hasSize(4);
    }

    @Test
    void aServerWithAnotherCertificateIsSentNothing() {
        for (String other : List.of("00:11", "")) {
            assertThatThrownBy(() -> send(client(other), "POST", "/200"))
                    .isInstanceOf(IOException.class)
                    .cause()
                    .isInstanceOf(CertificateException.class)
                    .hasMessage("shows " + FINGERPRINT + ", not " + other);
        }
        assertThat(requests).isEmpty();
    }

    @Test
    void anUnverifiedClientAcceptsAnyCertificate() throws IOException {
        ApiClient unverified = client(null);
        unverified.warmUp();
        assertThat(send(unverified, "GET", "/200").status()).isEqualTo(200);
    }

    @Test
    void theFingerprintIsReadWithoutARequest() throws IOException {
        assertThat(ApiClient.fingerprintAt(HOST, port, LONG, LONG)).isEqualTo(FINGERPRINT);
        assertThat(requests).isEmpty();
    }

    @Test
    void aPostWhoseResponseIsLostIsNotRepeatedEvenAfterAnUnverifiedRequest() throws IOException {
        assertThat(send(client(null), "GET", "/200").status()).isEqualTo(200);
        assertThatThrownBy(() -> send(client, "POST", "/drop")).isInstanceOf(IOException.class);
        assertThat(requests).filteredOn(request -> request.startsWith("POST")).hasSize(1);
    }

    @Test
    void aTimeoutOfZeroDoesNotWaitForever() {
        ApiClient.Limits limits = new ApiClient.Limits(LONG, Duration.ZERO, 10);
        assertThatThrownBy(() -> client.send(HOST, "GET", "/stall", Map.of(), Map.of(), limits))
                .isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aResponseAboveTheLimitIsRefused() {
        assertThatThrownBy(() ->
                        client.send(HOST, "GET", "/200", Map.of(), Map.of(), new ApiClient.Limits(LONG, LONG, 12)))
                .hasMessage("the response is larger than 12 bytes");
    }

    @Test
    @Timeout(60)
    void aResponseThatNeverEndsTimesOut() throws IOException {
        assertThat(send(client, "GET", "/200").status()).isEqualTo(200);
        ApiClient.Limits limits = new ApiClient.Limits(Duration.ofSeconds(1), Duration.ofSeconds(2), 1 << 20);
        assertThatThrownBy(() -> client.send(HOST, "GET", "/drip", Map.of(), Map.of(), limits))
                .isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void whatPveproxyRefusesIsAskedOfTheServiceBesideIt() throws IOException {
        ApiClient both = new ApiClient(List.of(port), beside.getAddress().getPort(), ApiClient.tls(FINGERPRINT));
        assertThat(send(both, "POST", "/500").status()).isEqualTo(500);
        assertThat(requests).doesNotContain("beside");
        assertThat(send(both, "POST", "/401").status()).isEqualTo(200);
        assertThat(send(both, "POST", "/501").status()).isEqualTo(200);
        assertThat(send(both, "POST", "/unknown-ticket/501").status()).isEqualTo(501);
        beside.stop(0);
        assertThat(send(both, "POST", "/501").status()).isEqualTo(501);
    }

    @Test
    void theNextPortIsTriedOnlyIfNothingWasSent() throws IOException {
        int other = beside.getAddress().getPort();
        ApiClient both = new ApiClient(List.of(port, other), other, ApiClient.tls(FINGERPRINT));
        assertThatThrownBy(() -> send(both, "POST", "/drop")).isInstanceOf(IOException.class);
        assertThat(requests).doesNotContain("beside");
        server.stop(0);
        assertThat(send(both, "POST", "/500").status()).isEqualTo(200);
    }
}
