package org.quorate.diagnosis.gather;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.host.ApiClient;
import org.quorate.posix.net.NameResolver;
import org.quorate.posix.process.UnixAccounts;

/**
 * Queries one node for its facts, on port 8006 or, failing that, over ssh as root. It does not verify the node's
 * certificate or host key, because the trust anchors are in /etc/pve, which may be the thing that is broken. This is
 * safe because it sends nothing but the query, and treats the answer as untrusted.
 */
final class FactsClient {
    /** The head start that each link has over the next one. */
    private static final int STAGGER_MS = 100;

    private static final int CONNECT_MS = 1500;
    /** The minimum time that a query over ssh needs to start a JVM on the other node and collect the facts. */
    private static final int LEAST_FOR_SSH_MS = 1500;

    /** Setting up TLS takes a new JVM half a second, so one thread does it, once, while the first connections are opened. */
    private static final Future<ApiClient> CLIENT = ProbeDeadline.begin("tls", ApiClient::unverified);

    private FactsClient() {}

    /**
     * Queries a node.
     *
     * @param addresses the node's addresses, from the local node list
     */
    static NodeQueryResult ask(long id, String name, List<String> addresses, ProbeDeadline probeDeadline) {
        String address = addresses.isEmpty() ? name : addresses.getFirst();
        long sentMs = System.currentTimeMillis();
        String failure;
        try {
            address = firstOpen(addresses, ApiClient.PORT, probeDeadline);
            return answer(id, name, address, byHttps(address, probeDeadline), sentMs);
        } catch (IOException e) {
            failure = "port " + ApiClient.PORT + ": " + e.getMessage();
        }
        try {
            if (UnixAccounts.effectiveUser() == 0
                    && ProbeSubprocess.exists("ssh")
                    && probeDeadline.leftMs() > LEAST_FOR_SSH_MS) {
                return answer(id, name, address, bySsh(address, probeDeadline), sentMs);
            }
        } catch (IOException e) {
            failure += "; ssh: " + e.getMessage();
        }
        return new NodeQueryResult(id, name, null, address, failure, 0);
    }

    private static NodeQueryResult answer(long id, String name, String address, JsonNode answer, long sentMs)
            throws IOException {
        long skewMs = FactsResponse.skewMs(answer, sentMs, System.currentTimeMillis());
        return new NodeQueryResult(id, name, FactsJson.read(answer.path("facts")), address, "", skewMs);
    }

    /**
     * Returns the first address that accepts a connection. The addresses are tried in parallel, so that a dead link
     * does not use up the time.
     */
    private static String firstOpen(List<String> addresses, int port, ProbeDeadline probeDeadline) throws IOException {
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
        return probeDeadline.await(first);
    }

    private static JsonNode byHttps(String address, ProbeDeadline probeDeadline) throws IOException {
        ApiClient.Response response = probeDeadline
                .await(CLIENT)
                .send(
                        address,
                        "GET",
                        FactsResponse.PATH,
                        Map.of(),
                        Map.of(),
                        new ApiClient.Limits(
                                probeDeadline.left(), probeDeadline.left(), ProbeSubprocess.MAX_OUTPUT_BYTES));
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException(
                    "HTTP status " + response.status() + ": the service is not quorate-api, or is an older release");
        }
        return FactsJson.MAPPER.readTree(response.body()).path("data");
    }

    private static JsonNode bySsh(String address, ProbeDeadline probeDeadline) throws IOException {
        return FactsJson.MAPPER.readTree(ProbeSubprocess.output(
                probeDeadline,
                "ssh",
                "-oBatchMode=yes",
                "-oConnectTimeout=1",
                "-oStrictHostKeyChecking=no",
                "-oUserKnownHostsFile=/dev/null",
                "-oForwardAgent=no",
                "-oLogLevel=ERROR",
                "-l",
                "root",
                "--",
                address,
                "quorate doctor --facts"));
    }

    /** Loads the TLS classes by creating the first message of a handshake. */
    static void warmUp() throws IOException {
        ProbeDeadline.of(Duration.ofMinutes(5)).await(CLIENT).warmUp();
    }
}
