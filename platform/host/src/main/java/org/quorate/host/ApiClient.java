package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.net.NameResolver;

/**
 * The HTTPS client for the API of another node, which Quorate's agent or Proxmox's pveproxy serves. A node is identified by the fingerprint
 * of its certificate, never by a CA or a name. The client uses no proxy, follows no redirect, and resolves names by libc. Any number of
 * threads may share it.
 */
public final class ApiClient {
    public static final int PORT = 8006;
    public static final String PREFIX = "/api2/json";
    /** The cookie that carries the ticket of a login. */
    public static final String COOKIE = "PVEAuthCookie";

    public static final String CSRF_HEADER = "CSRFPreventionToken";

    static {
        // The JDK would repeat a POST whose response is lost. It reads this property once, before the first request of
        // the process.
        System.setProperty("sun.net.http.retryPost", "false");
    }

    /**
     * The limits of one request. Timeouts are rounded up to at least 1 ms.
     *
     * @param read the longest time without data from the server, during the handshake and afterwards
     * @param bodyBytes the size at which a response is truncated
     */
    public record Limits(Duration connect, Duration read, int bodyBytes) {}

    /** A response with any status. The reason phrase is empty if the server has sent none. */
    public record Response(int status, String reason, byte[] body) {}

    private final int port;
    private final SSLContext tls;

    /** Creates a client. Only tests pass a port other than the standard one. */
    ApiClient(int port, @Nullable String fingerprint) {
        this.port = port;
        try {
            tls = SSLContext.getInstance("TLS");
            tls.init(new KeyManager[0], new TrustManager[] {new FingerprintTrustManager(fingerprint)}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no TLS", e);
        }
    }

    /** Returns a client that sends nothing to a server whose certificate has another {@link #fingerprint}. Case does not matter. */
    public static ApiClient pinnedTo(String fingerprint) {
        return new ApiClient(PORT, Objects.requireNonNull(fingerprint));
    }

    /** Returns a client that accepts any certificate. It must not be given secrets, and its responses may come from anybody. */
    public static ApiClient unverified() {
        return new ApiClient(PORT, null);
    }

    /** Returns the SHA-256 hash of a certificate, in the form {@code 0B:30:…}. */
    public static String fingerprint(Certificate certificate) {
        try {
            return HexFormat.ofDelimiter(":")
                    .withUpperCase()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot hash a certificate", e);
        }
    }

    /** Returns the fingerprint of the certificate that a host presents now. No request is sent. */
    public static String fingerprintAt(String host, Duration connect, Duration handshake) throws IOException {
        return fingerprintAt(host, PORT, connect, handshake);
    }

    static String fingerprintAt(String host, int port, Duration connect, Duration handshake) throws IOException {
        // The context is a new one, because a resumed session would report the certificate of an earlier connection.
        try (SSLSocket socket =
                (SSLSocket) new ApiClient(port, null).tls.getSocketFactory().createSocket()) {
            socket.connect(new InetSocketAddress(NameResolver.numeric(host), port), millis(connect));
            socket.setSoTimeout(millis(handshake));
            socket.startHandshake();
            return fingerprint(socket.getSession().getPeerCertificates()[0]);
        }
    }

    /**
     * Sends a request on a connection of its own. A POST is sent at most once; the JDK repeats other requests once if the server closes the
     * connection without a response.
     *
     * @param path without {@link #PREFIX}, and valid in a URI
     * @param parameters the form of a POST, or else the query
     * @throws UnknownHostException if the host resolves to no address
     * @throws IOException if no response came; its cause is a {@link CertificateException} if the fingerprint was wrong
     */
    public Response send(
            String host,
            String method,
            String path,
            Map<String, String> parameters,
            Map<String, String> headers,
            Limits limits)
            throws IOException {
        String form = parameters.entrySet().stream()
                .map(each -> each.getKey() + '=' + URLEncoder.encode(each.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        boolean hasBody = method.equals("POST");
        HttpsURLConnection connection = open(host, path + (hasBody || form.isEmpty() ? "" : '?' + form), limits);
        try {
            connection.setRequestMethod(method);
            headers.forEach(connection::setRequestProperty);
            if (hasBody) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(form.getBytes(UTF_8));
            }
            int status = connection.getResponseCode();
            try (InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST
                    ? connection.getInputStream()
                    : connection.getErrorStream()) {
                return new Response(
                        status,
                        Objects.requireNonNullElse(connection.getResponseMessage(), ""),
                        body == null ? new byte[0] : body.readNBytes(limits.bodyBytes));
            }
        } finally {
            connection.disconnect();
        }
    }

    /** Computes the first message of a handshake without a network, so that its classes are loaded or get into an AOT cache. */
    public void warmUp() throws IOException {
        SSLEngine engine = tls.createSSLEngine();
        engine.setUseClientMode(true);
        engine.wrap(
                ByteBuffer.allocate(0), ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
    }

    private HttpsURLConnection open(String host, String target, Limits limits) throws IOException {
        URI server;
        try {
            server = new URI("https", null, NameResolver.numeric(host), port, null, null, null);
        } catch (URISyntaxException e) {
            throw (IOException) new UnknownHostException("'" + host + "' is not a valid address").initCause(e);
        }
        HttpsURLConnection connection = (HttpsURLConnection)
                URI.create(server + PREFIX + target).toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(tls.getSocketFactory());
        connection.setHostnameVerifier((_, _) -> true);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(millis(limits.connect));
        connection.setReadTimeout(millis(limits.read));
        return connection;
    }

    /** Converts a timeout to at least 1 ms, because the JDK treats 0 as "no timeout". */
    private static int millis(Duration timeout) {
        return Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    }

    /**
     * Accepts a server by its certificate's fingerprint.
     *
     * @param wanted the only fingerprint to accept, or {@code null} to accept any
     */
    private record FingerprintTrustManager(@Nullable String wanted) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (wanted != null && !fingerprint(chain[0]).equalsIgnoreCase(wanted)) {
                throw new CertificateException("shows " + fingerprint(chain[0]) + ", not " + wanted);
            }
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
