package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.quorate.host.PeerClient.Endpoint;

/**
 * A connection to the port of another node, which carries one request after the server's {@link PeerProof}.
 *
 * <p>It speaks HTTP itself, and only as much as quorate-api needs. The JDK's clients choose a connection for each request, and silently open
 * a new one if the old one has closed. They would then send the request to a server that has proven nothing.
 */
public final class PeerConnection implements Closeable {
    private static final int MAX_HEAD_BYTES = 64 << 10;
    private static final int MAX_GREETING_BYTES = 4096;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([0-9]{3}) ?(.*)");

    private final Endpoint endpoint;
    private final Socket plain;
    private final SSLSocket secure;
    private final InputStream in;
    private final ApiClient unverified;
    private final String fingerprint;
    private Map<String, String> credentials = Map.of();
    private boolean isQuorateApi;

    /** Completes the TLS handshake with any certificate. */
    PeerConnection(Endpoint endpoint, Socket plain, ApiClient unverified) throws IOException {
        this.endpoint = endpoint;
        this.plain = plain;
        this.unverified = unverified;
        secure = unverified.secure(plain);
        secure.startHandshake();
        fingerprint = ApiClient.fingerprint(secure.getSession().getPeerCertificates()[0]);
        in = new BufferedInputStream(secure.getInputStream());
    }

    /**
     * Asks the server to prove one key after another, until it has proven one. These requests contain nothing but the kind of the key.
     *
     * @param node the name that the server must have unless it has the address that was called; empty to accept any node
     */
    void requestProof(String node, List<PeerClient.Key> keys) throws IOException {
        String binding = PeerProof.channelBinding(secure.getSession()).orElse(null);
        for (PeerClient.Key key : keys) {
            Map<String, String> kind = Map.of(PeerProof.KIND_HEADER, key.kind().word());
            ApiClient.Response head = head("GET", PeerProof.PATH, kind, "");
            isQuorateApi = ApiClient.SERVER.equals(head.headers().get("Server"));
            if (binding == null || !head.headers().containsKey(PeerProof.NAME_HEADER)) {
                return;
            }
            byte[] _ = body(head, MAX_GREETING_BYTES);
            byte[] secret = head.headers().containsKey(PeerProof.SERVER_HEADER)
                    ? key.secret().get()
                    : new byte[0];
            if (key.kind().accepts(secret) && isProof(head.headers(), secret, binding, node)) {
                credentials = new HashMap<>(kind);
                credentials.put(PeerProof.CLIENT_HEADER, PeerProof.ofClient(secret, binding));
                return;
            }
        }
    }

    /** The name fails on a node whose host name was changed, and the address fails behind NAT. Either one identifies the node. */
    private boolean isProof(Map<String, String> headers, byte[] secret, String binding, String node) {
        String name = headers.getOrDefault(PeerProof.NAME_HEADER, "");
        String address = headers.getOrDefault(PeerProof.ADDRESS_HEADER, "");
        String expected = PeerProof.ofServer(secret, binding, address, name);
        return (node.isEmpty()
                        || name.equals(URLEncoder.encode(PeerClient.Peer.hostNameOf(node), UTF_8))
                        || address.equals(PeerProof.address(plain.getInetAddress())))
                && Stream.of(headers.getOrDefault(PeerProof.SERVER_HEADER, "").split(" "))
                        .anyMatch(shown -> Hmac.areEqual(expected, shown));
    }

    public boolean isProven() {
        return !credentials.isEmpty();
    }

    /** Returns whether the server claims to be quorate-api. */
    boolean isQuorateApi() {
        return isQuorateApi;
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Returns the fingerprint of the server's certificate. */
    public String fingerprint() {
        return fingerprint;
    }

    /**
     * Sends the one request of this connection, as {@link ApiClient#send} does. A proven server gets the client's proof with it, which is
     * valid on this connection alone. For a server that is not proven, the request goes to the same port on a new connection; it must then
     * contain no secret, and the response may come from anybody.
     */
    public ApiClient.Response send(
            String method,
            String path,
            Map<String, String> parameters,
            Map<String, String> headers,
            ApiClient.Limits limits)
            throws IOException {
        if (!isProven()) {
            close();
            return unverified
                    .onPort(endpoint.port())
                    .send(endpoint.address(), method, path, parameters, headers, limits);
        }
        String form = ApiClient.form(parameters);
        boolean hasBody = method.equals("POST");
        Map<String, String> all = new HashMap<>(headers);
        all.putAll(credentials);
        AtomicBoolean isLate = new AtomicBoolean();
        Future<?> deadline = ApiClient.DEADLINES.schedule(
                () -> {
                    isLate.set(true);
                    close();
                    return true;
                },
                limits.read().toMillis(),
                TimeUnit.MILLISECONDS);
        try (plain) {
            ApiClient.Response head = head(
                    method,
                    ApiClient.PREFIX + path + (hasBody || form.isEmpty() ? "" : '?' + form),
                    all,
                    hasBody ? form : "");
            return new ApiClient.Response(
                    head.status(), head.reason(), head.headers(), fingerprint, body(head, limits.bodyBytes()));
        } catch (IOException e) {
            throw isLate.get() ? new SocketTimeoutException("the response took too long") : e;
        } finally {
            deadline.cancel(false);
        }
    }

    /** Sends a request, and returns the response without its body. */
    private ApiClient.Response head(String method, String target, Map<String, String> headers, String form)
            throws IOException {
        if (!target.matches("[!-~]+")) {
            throw new IOException("the path of the request contains a character that is not valid in a URI");
        }
        StringBuilder request = new StringBuilder(method + ' ' + target + " HTTP/1.1\r\nHost: localhost\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        if (!method.equals("GET")) {
            request.append(
                    "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: " + form.length() + "\r\n");
        }
        secure.getOutputStream()
                .write(request.append("\r\n").append(form).toString().getBytes(ISO_8859_1));
        List<String> lines = readHead().lines().toList();
        Matcher status = STATUS_LINE.matcher(lines.getFirst());
        if (!status.matches()) {
            throw new IOException("the response is not HTTP");
        }
        Map<String, String> received = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        lines.stream()
                .skip(1)
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> received.put(parts[0], parts[1].strip()));
        return new ApiClient.Response(
                Integer.parseInt(status.group(1)), status.group(2), received, fingerprint, new byte[0]);
    }

    private String readHead() throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the server has closed the connection without a response");
            }
            if (head.length() == MAX_HEAD_BYTES) {
                throw new IOException("the headers of the response are larger than " + MAX_HEAD_BYTES + " bytes");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private byte[] body(ApiClient.Response head, int maxBytes) throws IOException {
        String stated = head.headers().getOrDefault("Content-Length", "");
        if (!stated.matches("[0-9]{1,18}")) {
            throw new IOException("the response does not state its length");
        }
        if (Long.parseLong(stated) > maxBytes) {
            throw new IOException("the response is larger than " + maxBytes + " bytes");
        }
        byte[] body = in.readNBytes(Integer.parseInt(stated));
        if (body.length < Integer.parseInt(stated)) {
            throw new EOFException("the server has closed the connection before the end of the response");
        }
        return body;
    }

    /** Closes the TCP connection. The closing alert of TLS is left out, because sending it can block. */
    @Override
    public void close() throws IOException {
        plain.close();
    }
}
