package org.quorate.diagnosis.gather;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.posix.net.NameResolver;
import org.quorate.posix.process.Accounts;

/**
 * Asks one node for its facts: on port 8006, and else by root's ssh. The node's certificate and host key are not looked at, for what could vouch for them is
 * in the file system that may be the trouble; nothing is sent but the question, and the answer is trusted with nothing.
 */
final class Asking {
    private static final int PORT = 8006;
    /** The first link's lead. */
    private static final int STAGGER_MS = 100;

    private static final int CONNECT_MS = 1500;
    /** For a virtual machine to start there, and its gathering. */
    private static final int LEAST_FOR_SSH_MS = 1500;

    private static final class Tls {
        static final SSLSocketFactory SOCKETS = context().getSocketFactory();
    }

    private Asking() {}

    /** @param addresses of the asker's own node list */
    static Answer ask(long id, String name, List<String> addresses, Budget budget) {
        String address = addresses.isEmpty() ? name : addresses.getFirst();
        long sentMs = System.currentTimeMillis();
        String failure;
        try {
            address = firstOpen(addresses, PORT, budget);
            return answer(id, name, address, byHttps(address, budget), sentMs);
        } catch (IOException e) {
            failure = "port " + PORT + ": " + e.getMessage();
        }
        try {
            if (Accounts.effectiveUser() == 0 && Tool.exists("ssh") && budget.leftMs() > LEAST_FOR_SSH_MS) {
                return answer(id, name, address, bySsh(address, budget), sentMs);
            }
        } catch (IOException e) {
            failure += "; ssh: " + e.getMessage();
        }
        return new Answer(id, name, null, address, failure, 0);
    }

    private static Answer answer(long id, String name, String address, JsonNode answer, long sentMs)
            throws IOException {
        long skewMs = FactsAnswer.skewMs(answer, sentMs, System.currentTimeMillis());
        return new Answer(id, name, FactsJson.read(answer.path("facts")), address, "", skewMs);
    }

    /** A link that is dead is not to take the time. */
    private static String firstOpen(List<String> addresses, int port, Budget budget) throws IOException {
        CompletableFuture<String> first = new CompletableFuture<>();
        AtomicInteger left = new AtomicInteger(addresses.size());
        for (String address : addresses) {
            Future<Boolean> _ = Budget.begin("connecting", () -> {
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
        return budget.await(first);
    }

    private static JsonNode byHttps(String address, Budget budget) throws IOException {
        HttpsURLConnection connection;
        try {
            connection = (HttpsURLConnection) new URI(
                            "https",
                            null,
                            NameResolver.numeric(address),
                            PORT,
                            "/api2/json" + FactsAnswer.PATH,
                            null,
                            null)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
        } catch (URISyntaxException e) {
            throw new IOException("'" + address + "' is no address", e);
        }
        connection.setSSLSocketFactory(Tls.SOCKETS);
        connection.setHostnameVerifier((_, _) -> true);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(budget.leftMs());
        connection.setReadTimeout(budget.leftMs());
        try {
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException(
                        "answered " + connection.getResponseCode() + ", so it is not Quorate's, or an older one");
            }
            return FactsJson.MAPPER
                    .readTree(connection.getInputStream().readNBytes(Tool.MAX_OUTPUT_BYTES))
                    .path("data");
        } finally {
            connection.disconnect();
        }
    }

    private static JsonNode bySsh(String address, Budget budget) throws IOException {
        return FactsJson.MAPPER.readTree(Tool.output(
                budget,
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

    /** Begins what takes a new process half a second. */
    static void prepare() {
        Future<SSLSocketFactory> _ = Budget.begin("tls", () -> Tls.SOCKETS);
    }

    /** Makes the first message of a handshake. */
    static void rehearse() throws IOException {
        SSLEngine engine = context().createSSLEngine();
        engine.setUseClientMode(true);
        engine.wrap(
                ByteBuffer.allocate(0), ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
    }

    private static SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[] {new Anybody()}, null);
            return context;
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    private static final class Anybody implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            // see the class
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("this end is the client");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
