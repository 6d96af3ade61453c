package org.quorate.ha.daemons.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.HealthCheck;

class HealthChecksTest {
    private static final Duration AMPLE = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofMillis(100);

    private static Optional<String> run(String check, Duration timeout) {
        return HealthChecks.run(HealthCheck.parse(check), timeout);
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    /** Answers one check, and returns the check's result. */
    private static Optional<String> answer(String response) throws IOException {
        try (ServerSocket server = listen()) {
            server.setSoTimeout((int) AMPLE.toMillis());
            CompletableFuture<Optional<String>> result = CompletableFuture.supplyAsync(
                    () -> run("http://127.0.0.1:" + server.getLocalPort() + "/a%20b?c", AMPLE));
            try (Socket client = server.accept()) {
                List<String> request = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .toList();
                assertThat(request).startsWith("GET /a%20b?c HTTP/1.1", "Host: 127.0.0.1:" + server.getLocalPort());
                client.getOutputStream().write(response.getBytes(UTF_8));
            }
            return result.join();
        }
    }

    @Test
    void neitherTheArgumentsOfTheShellNorItsOutputShowTheCommand() {
        assertThat(run("exec:WORD=hunter2; ! grep -q \"$WORD\" /proc/$$/cmdline", AMPLE))
                .isEmpty();
        assertThat(run("exec:echo hunter2; false", AMPLE)).contains("the command has exited with status 1: (hidden)");
    }

    @Test
    void aCommandIsJudgedByItsStatus() {
        assertThat(run("exec:test \"$(printf %s 'ä' | wc -c)\" = 2", AMPLE)).isEmpty();
        assertThat(run("exec:echo one; echo two >&2; exit 3", AMPLE))
                .contains("the command has exited with status 3: one two");
        assertThat(run("exec:seq 20000; false", AMPLE).orElseThrow()).hasSizeLessThan(400);
        assertThat(run("exec:sleep 60", SHORT)).contains("the command has not finished in time");
    }

    @Test
    void aPortMustAcceptAConnection() throws IOException {
        String check;
        try (ServerSocket server = listen()) {
            check = "tcp:127.0.0.1:" + server.getLocalPort();
            assertThat(run(check, AMPLE)).isEmpty();
        }
        assertThat(run(check, AMPLE).orElseThrow()).contains("refused");
    }

    @Test
    void onlyAStatusFrom200To399Passes() throws IOException {
        assertThat(answer("HTTP/1.1 200 OK\r\n\r\n")).isEmpty();
        assertThat(answer("HTTP/1.0 302\r\nLocation: /elsewhere\r\n\r\n")).isEmpty();
        assertThat(answer("HTTP/1.1 103 Early Hints\r\nLink: a\r\n\r\nHTTP/1.1 400 Bad\r\n\r\n")
                        .orElseThrow())
                .endsWith("status is 400");
        assertThat(answer("SSH-2.0\r\n").orElseThrow()).endsWith("not HTTP");
        assertThat(answer("").orElseThrow()).endsWith("without an HTTP status");
    }

    @Test
    void aSilentServerFailsAtTheTimeout() throws IOException {
        try (ServerSocket server = listen()) {
            assertThat(run("http://127.0.0.1:" + server.getLocalPort(), SHORT).orElseThrow())
                    .endsWith("no answer in time");
        }
    }
}
