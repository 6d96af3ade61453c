package org.quorate.management.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import org.quorate.host.ApiClient;
import org.quorate.host.ApiSettings;
import org.quorate.management.OperationException;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.PeerApi;

/**
 * A client for port 8006 of a node that cannot prove a secret: one of Proxmox VE, or one with which a joining node
 * shares none yet. The node is identified only by the fingerprint of its certificate, and nothing is sent before that has been verified.
 */
final class HttpsPeerApi implements PeerApi {
    static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration HANDSHAKE = Duration.ofSeconds(10);
    private static final int MAX_ANSWER_BYTES = 2 << 20;

    private final String host;
    private final String fingerprint;
    private final String ticket;
    private final String csrf;
    private final int patienceSeconds;

    HttpsPeerApi(String host, String fingerprint, String ticket, String csrf, int patienceSeconds) {
        this.host = host;
        this.fingerprint = fingerprint;
        this.ticket = ticket;
        this.csrf = csrf;
        this.patienceSeconds = patienceSeconds;
    }

    private static HttpsPeerApi anonymous(String host, String fingerprint, int patienceSeconds) {
        return new HttpsPeerApi(host, fingerprint, "", "", patienceSeconds);
    }

    static HttpsPeerApi login(String host, String fingerprint, String user, String password) throws IOException {
        JsonNode login = anonymous(host, fingerprint, 30)
                .call("POST", "/access/ticket", Map.of("username", user, "password", password));
        if (login.path("NeedTFA").asBoolean()) {
            throw new OperationException(host + " asks for a second factor; join with --use_ssh");
        }
        return new HttpsPeerApi(
                host,
                fingerprint,
                login.path("ticket").asText(),
                login.path(ApiClient.CSRF_HEADER).asText(),
                CHANGE_SECONDS);
    }

    /** Returns the fingerprint of the certificate that the host presents, without verifying it. */
    static String fingerprintAt(String host) throws IOException {
        try {
            return ApiClient.fingerprintAt(host, CONNECT, HANDSHAKE);
        } catch (IOException e) {
            throw unreachable(host, e);
        }
    }

    @Override
    public JsonNode call(String method, String path, Map<String, String> parameters) throws IOException {
        Map<String, String> login = ticket.isEmpty()
                ? Map.of()
                : Map.of(
                        "Cookie",
                        ApiClient.COOKIE + '=' + URLEncoder.encode(ticket, UTF_8),
                        ApiClient.CSRF_HEADER,
                        csrf);
        return data(
                host,
                patienceSeconds,
                limits -> ApiClient.pinnedTo(fingerprint).send(host, method, path, parameters, login, limits));
    }

    @FunctionalInterface
    interface Request {
        ApiClient.Response send(ApiClient.Limits limits) throws IOException;
    }

    /** Sends a request, and returns the data of its answer. */
    static JsonNode data(String host, int patienceSeconds, Request request) throws IOException {
        ApiClient.Response response;
        try {
            response =
                    request.send(new ApiClient.Limits(CONNECT, Duration.ofSeconds(patienceSeconds), MAX_ANSWER_BYTES));
        } catch (IOException e) {
            throw unreachable(host, e);
        }
        return ApiJson.data(response.status(), response.reason(), ApiJson.parseAnswer(response.body()));
    }

    static IOException unreachable(String host, IOException cause) {
        if (cause.getCause() instanceof CertificateException other) {
            return new IOException("Fingerprint not verified, abort! " + host + ' ' + other.getMessage(), cause);
        }
        return new IOException(
                cause instanceof UnknownHostException
                        ? "the name '" + host + "' does not resolve to an address"
                        : "no answer from " + host + " port " + ApiSettings.localPort() + " (" + cause.getMessage()
                                + "); check 'systemctl status quorate-api' on that node, and the firewalls",
                cause);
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
