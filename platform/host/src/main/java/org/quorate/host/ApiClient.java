package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * of its certificate, never by a CA or a name. www-data can present that certificate too, so this is only for servers that cannot give a
 * {@link PeerProof}; see {@link PeerClient}. The client uses no proxy, follows no redirect, and resolves names by libc. Any number of threads
 * may share it.
 */
public final class ApiClient {
    public static final String PREFIX = "/api2/json";
    /** The cookie that carries the ticket of a login. */
    public static final String COOKIE = "PVEAuthCookie";

    public static final String CSRF_HEADER = "CSRFPreventionToken";

    /** The {@code Server} header of quorate-api. Releases before the move to Jetty send none. */
    public static final String SERVER = "Quorate";

    /** Closes the connections of servers that keep sending, but too slowly. */
    static final ScheduledThreadPoolExecutor DEADLINES = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("request-deadlines").factory());

    static {
        DEADLINES.setRemoveOnCancelPolicy(true);
        // The JDK would repeat a POST whose response is lost. It reads this property once, before the first request of
        // the process.
        System.setProperty("sun.net.http.retryPost", "false");
    }

    /**
     * The limits of one request. Timeouts are rounded up to at least 1 ms.
     *
     * @param read the longest time from the connection to the end of the response
     * @param bodyBytes the size of the largest response that is accepted
     */
    public record Limits(Duration connect, Duration read, int bodyBytes) {}

    /**
     * A response with any status.
     *
     * @param reason empty if the server has sent no reason phrase
     * @param headers by name, in any case
     * @param fingerprint that of the server's certificate
     */
    public record Response(int status, String reason, Map<String, String> headers, String fingerprint, byte[] body) {
        /** Returns whether a server other than quorate-api, usually pveproxy, has not understood the request or its ticket. */
        boolean isForeignRefusal() {
            return (status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_NOT_IMPLEMENTED)
                    && !SERVER.equals(headers.get("Server"));
        }
    }

    /** Signals that no connection was established, so that the server has received nothing of the request. */
    private static final class NotConnectedException extends IOException {
        NotConnectedException(IOException cause) {
            super(cause);
        }

        IOException reason() {
            return (IOException) Objects.requireNonNull(getCause());
        }
    }

    private final List<Integer> ports;
    private final int portBesidePveproxy;
    private final SSLContext tls;

    /**
     * Creates a client.
     *
     * @param ports the ports to try, until one accepts a connection
     * @param portBesidePveproxy the port to ask when pveproxy has refused a request
     */
    ApiClient(List<Integer> ports, int portBesidePveproxy, SSLContext tls) {
        this.ports = ports;
        this.portBesidePveproxy = portBesidePveproxy;
        this.tls = tls;
    }

    static SSLContext tls(@Nullable String fingerprint) {
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(new KeyManager[0], new TrustManager[] {new FingerprintTrustManager(fingerprint)}, null);
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no TLS", e);
        }
    }

    /** Another node most likely uses the same port as this one. */
    private static List<Integer> usualPorts() {
        return Stream.of(ApiSettings.localPort(), ApiSettings.STANDARD_PORT)
                .distinct()
                .toList();
    }

    /** Returns a client with the same trust that talks only to one port. */
    ApiClient onPort(int port) {
        return new ApiClient(List.of(port), port, tls);
    }

    /** Returns a client that sends nothing to a server whose certificate has another {@link #fingerprint}. Case does not matter. */
    public static ApiClient pinnedTo(String fingerprint) {
        return new ApiClient(usualPorts(), ApiSettings.PORT_BESIDE_PVEPROXY, tls(Objects.requireNonNull(fingerprint)));
    }

    /** Returns a client that accepts any certificate. It must not be given secrets, and its responses may come from anybody. */
    static ApiClient unverified() {
        return new ApiClient(usualPorts(), ApiSettings.PORT_BESIDE_PVEPROXY, tls(null));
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
        List<Integer> ports = usualPorts();
        try {
            return fingerprintAt(host, ports.getFirst(), connect, handshake);
        } catch (IOException e) {
            if (ports.size() == 1) {
                throw e;
            }
            return fingerprintAt(host, ports.getLast(), connect, handshake);
        }
    }

    static String fingerprintAt(String host, int port, Duration connect, Duration handshake) throws IOException {
        return fingerprint(certificateAt(host, port, connect, handshake));
    }

    /** Completes a TLS handshake, and returns the server's certificate without verifying it. */
    public static X509Certificate certificateAt(String host, int port, Duration connect, Duration handshake)
            throws IOException {
        // The context is a new one, because a resumed session would report the certificate of an earlier connection.
        try (SSLSocket socket = (SSLSocket) tls(null).getSocketFactory().createSocket()) {
            socket.connect(new InetSocketAddress(NameResolver.numeric(host), port), millis(connect));
            socket.setSoTimeout(millis(handshake));
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    /**
     * Sends a request on a connection of its own. A POST is carried out at most once; the JDK repeats other requests once if the server
     * closes the connection without a response. A request that pveproxy refuses is repeated to a quorate-api beside it.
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
        Request request = new Request(host, method, path, form(parameters), headers, limits);
        NotConnectedException first = null;
        for (int port : ports) {
            try {
                Response response = send(request, port);
                return response.isForeignRefusal() && !ports.contains(portBesidePveproxy)
                        ? askBeside(request, response)
                        : response;
            } catch (NotConnectedException e) {
                first = first == null ? e : first;
            }
        }
        throw Objects.requireNonNull(first).reason();
    }

    static String form(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(each -> each.getKey() + '=' + URLEncoder.encode(each.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** Layers TLS with this client's trust over a connected socket. */
    SSLSocket secure(Socket plain) throws IOException {
        return (SSLSocket) tls.getSocketFactory()
                .createSocket(plain, plain.getInetAddress().getHostAddress(), plain.getPort(), true);
    }

    private record Request(
            String host, String method, String path, String form, Map<String, String> headers, Limits limits) {}

    private Response askBeside(Request request, Response refusal) throws IOException {
        try {
            Response second = send(request, portBesidePveproxy);
            // After a 501 of pveproxy, the caller can still fall back to Proxmox's requests with the same ticket.
            return second.status == HttpURLConnection.HTTP_UNAUTHORIZED ? refusal : second;
        } catch (NotConnectedException noQuorate) {
            return refusal;
        }
    }

    private Response send(Request request, int port) throws IOException {
        boolean hasBody = request.method.equals("POST");
        Limits limits = request.limits;
        HttpsURLConnection connection = open(
                request.host,
                port,
                request.path + (hasBody || request.form.isEmpty() ? "" : '?' + request.form),
                limits);
        connection.setRequestMethod(request.method);
        request.headers.forEach(connection::setRequestProperty);
        connection.setDoOutput(hasBody);
        // Closing a connection can block, so each gets a thread for that.
        Future<?> deadline = DEADLINES.schedule(
                () -> Thread.ofPlatform().daemon().start(connection::disconnect),
                (long) millis(limits.connect) + millis(limits.read),
                TimeUnit.MILLISECONDS);
        try {
            String fingerprint;
            try {
                connection.connect();
                fingerprint = fingerprint(connection.getServerCertificates()[0]);
            } catch (IOException e) {
                throw new NotConnectedException(e);
            }
            if (hasBody) {
                connection.getOutputStream().write(request.form.getBytes(UTF_8));
            }
            Response response = receive(connection, fingerprint, limits.bodyBytes);
            if (!deadline.isDone()) {
                return response;
            }
        } catch (IOException | RuntimeException e) {
            // The JDK throws all kinds of exceptions when another thread closes its connection.
            if (!deadline.isDone() || e instanceof NotConnectedException) {
                throw e;
            }
        } finally {
            deadline.cancel(false);
            connection.disconnect();
        }
        throw new SocketTimeoutException("the response took too long");
    }

    private static Response receive(HttpsURLConnection connection, String fingerprint, int maxBytes)
            throws IOException {
        int status = connection.getResponseCode();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        connection.getHeaderFields().forEach((name, values) -> {
            if (name != null) {
                headers.put(name, String.join(", ", values));
            }
        });
        InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream();
        byte[] body = in == null ? new byte[0] : in.readNBytes(maxBytes + 1);
        if (body.length > maxBytes) {
            throw new IOException("the response is larger than " + maxBytes + " bytes");
        }
        return new Response(
                status, Objects.requireNonNullElse(connection.getResponseMessage(), ""), headers, fingerprint, body);
    }

    /** Computes the first message of a handshake without a network, so that its classes are loaded or get into an AOT cache. */
    void warmUp() throws IOException {
        SSLEngine engine = tls.createSSLEngine();
        engine.setUseClientMode(true);
        engine.wrap(
                ByteBuffer.allocate(0), ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
    }

    private HttpsURLConnection open(String host, int port, String target, Limits limits) throws IOException {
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
