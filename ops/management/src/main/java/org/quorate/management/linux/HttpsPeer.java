package org.quorate.management.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.quorate.management.Refusal;
import org.quorate.management.keys.Certificates;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.Peer;
import org.quorate.posix.net.NameResolver;

/** A node's port 8006. It is known by its certificate's fingerprint alone, and is sent nothing before that has been compared. */
public final class HttpsPeer implements Peer {
    public static final int PORT = 8006;
    public static final String PREFIX = "/api2/json";
    public static final String COOKIE = "PVEAuthCookie";
    public static final String CSRF_HEADER = "CSRFPreventionToken";

    private static final int CONNECT_MILLIS = 3000;
    private static final int HANDSHAKE_MILLIS = 10_000;
    private static final int MAX_ANSWER_BYTES = 8 << 20;

    static {
        // else a change whose answer is lost is asked for a second time
        System.setProperty("sun.net.http.retryPost", "false");
    }

    private final String host;
    private final String fingerprint;
    private final String ticket;
    private final String csrf;
    private final int patienceSeconds;

    HttpsPeer(String host, String fingerprint, String ticket, String csrf, int patienceSeconds) {
        this.host = host;
        this.fingerprint = fingerprint;
        this.ticket = ticket;
        this.csrf = csrf;
        this.patienceSeconds = patienceSeconds;
    }

    private static HttpsPeer anonymous(String host, String fingerprint, int patienceSeconds) {
        return new HttpsPeer(host, fingerprint, "", "", patienceSeconds);
    }

    static HttpsPeer login(String host, String fingerprint, String user, String password) throws IOException {
        JsonNode login = anonymous(host, fingerprint, 30)
                .call("POST", "/access/ticket", Map.of("username", user, "password", password));
        if (login.path("NeedTFA").asBoolean()) {
            throw new Refusal(host + " asks for a second factor; join with --use_ssh");
        }
        return new HttpsPeer(
                host,
                fingerprint,
                login.path("ticket").asText(),
                login.path(CSRF_HEADER).asText(),
                CHANGE_SECONDS);
    }

    /** What whoever answers there shows. */
    static String fingerprintAt(String host) throws IOException {
        try (SSLSocket socket = (SSLSocket) sockets(null).createSocket()) {
            socket.connect(new InetSocketAddress(NameResolver.numeric(host), PORT), CONNECT_MILLIS);
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            socket.startHandshake();
            return Certificates.fingerprint(
                    (X509Certificate) socket.getSession().getPeerCertificates()[0]);
        } catch (IOException e) {
            throw unreachable(host, e);
        }
    }

    @Override
    public JsonNode call(String method, String path, Map<String, String> parameters) throws IOException {
        String form = parameters.entrySet().stream()
                .map(each -> each.getKey() + '=' + URLEncoder.encode(each.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        boolean hasBody = method.equals("POST");
        HttpsURLConnection connection = open(method, path + (hasBody || form.isEmpty() ? "" : '?' + form));
        try {
            if (hasBody) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(form.getBytes(UTF_8));
            }
            int status = connection.getResponseCode();
            try (InputStream body = status < HttpURLConnection.HTTP_BAD_REQUEST
                    ? connection.getInputStream()
                    : connection.getErrorStream()) {
                return ApiJson.data(
                        status,
                        String.valueOf(connection.getResponseMessage()),
                        ApiJson.parse(body == null ? new byte[0] : body.readNBytes(MAX_ANSWER_BYTES)));
            }
        } catch (Refusal refused) {
            throw refused;
        } catch (IOException e) {
            throw unreachable(host, e);
        } finally {
            connection.disconnect();
        }
    }

    private HttpsURLConnection open(String method, String target) throws IOException {
        String address = NameResolver.numeric(host);
        URI uri = URI.create(
                "https://" + (address.contains(":") ? '[' + address + ']' : address) + ':' + PORT + PREFIX + target);
        HttpsURLConnection connection = (HttpsURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(sockets(fingerprint));
        connection.setHostnameVerifier((_, _) -> true);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(patienceSeconds * 1000);
        connection.setRequestMethod(method);
        if (!ticket.isEmpty()) {
            connection.setRequestProperty("Cookie", COOKIE + '=' + URLEncoder.encode(ticket, UTF_8));
            connection.setRequestProperty(CSRF_HEADER, csrf);
        }
        return connection;
    }

    private static IOException unreachable(String host, IOException cause) {
        if (cause.getCause() instanceof CertificateException other) {
            return new IOException("Fingerprint not verified, abort! " + host + ' ' + other.getMessage(), cause);
        }
        return new IOException(
                cause instanceof UnknownHostException
                        ? "the name '" + host + "' resolves to no address"
                        : "no answer from " + host + " port " + PORT + " (" + cause.getMessage()
                                + "); see 'systemctl status quorate-api' there, and firewalls",
                cause);
    }

    private static SSLSocketFactory sockets(@Nullable String wanted) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new Pin(wanted)}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    /** @param wanted {@code null} only to look at a certificate */
    private record Pin(@Nullable String wanted) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            String shown = Certificates.fingerprint(chain[0]);
            if (wanted != null && !shown.equalsIgnoreCase(wanted)) {
                throw new CertificateException("shows " + shown + ", not " + wanted);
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

    @Override
    public JsonNode save() {
        return ApiJson.object()
                .put("host", host)
                .put("fingerprint", fingerprint)
                .put("ticket", ticket)
                .put("csrf", csrf);
    }
}
