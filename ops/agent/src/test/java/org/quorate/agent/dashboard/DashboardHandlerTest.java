package org.quorate.agent.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ReadOnlyHttpServer;
import org.quorate.diagnosis.fact.ClusterFacts;

class DashboardHandlerTest {
    private final ClusterFacts facts = new DashboardClusterFixture(3).facts();
    private final List<Socket> sockets = new ArrayList<>();
    private final ReadOnlyHttpServer server;

    DashboardHandlerTest() throws IOException {
        server = new ReadOnlyHttpServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                true,
                _ -> facts,
                () -> facts.own().facts());
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.close();
    }

    private BufferedReader ask(String request, String host) throws IOException {
        Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort());
        sockets.add(socket);
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write((request + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    private String answer(String request) throws IOException {
        return ask(request, "localhost:9").readAllAsString();
    }

    @Test
    void thePageAndAllThatItNeedsAreServed() throws IOException {
        assertThat(answer("GET /")).contains("default-src 'none'");
        Pattern reference = Pattern.compile("(?:src|href)=\"([^#\"]+)\"|'\\./(\\w+\\.js)'");
        List<String> paths = new ArrayList<>(List.of(""));
        for (int next = 0; next < paths.size(); next++) {
            String answer = answer("GET /" + paths.get(next));
            assertThat(answer).as(paths.get(next)).startsWith("HTTP/1.1 200");
            reference
                    .matcher(answer)
                    .results()
                    .map(found -> Objects.requireNonNullElse(found.group(1), found.group(2)))
                    .filter(path -> !paths.contains(path))
                    .forEach(paths::add);
        }
        assertThat(paths).contains("charts.js", "metrics", "openapi.json");
    }

    @Test
    void nothingElseIs() throws IOException {
        assertThat(answer("GET /Dashboard.class")).startsWith("HTTP/1.1 404");
        assertThat(answer("GET /../openapi.json")).startsWith("HTTP/1.1 400");
        assertThat(answer("POST /api2/json/quorate/acts/expected")).startsWith("HTTP/1.1 405");
    }

    @Test
    void aForeignNameForTheLoopbackAddressIsRefused() throws IOException {
        assertThat(ask("GET /metrics", "localhost.example.org").readLine()).contains("403");
        assertThat(ask("GET /events", "127.0.0.1.example.org:8016").readLine()).contains("403");
        assertThat(ask("GET /", "[::1]:8016").readLine()).contains("200");
    }

    @Test
    void viewersAreBoundedAndWhoLeavesMakesRoom() throws Exception {
        for (int viewer = 0; viewer < DashboardHandler.MOST_VIEWERS; viewer++) {
            assertThat(ask("GET /events", "localhost")
                            .lines()
                            .filter(line -> line.startsWith("data: "))
                            .findFirst())
                    .get()
                    .asString()
                    .contains("All 3 nodes");
        }
        assertThat(answer("GET /events")).startsWith("HTTP/1.1 503").contains("32 viewers");
        sockets.getFirst().close();
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (ask("GET /events", "localhost").readLine().contains("503")) {
            assertThat(end - System.nanoTime())
                    .as("time left for a seat to become free")
                    .isPositive();
            Thread.sleep(200);
        }
    }
}
