package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.agent.http.Exchange;
import org.quorate.management.peer.ApiJson;

/** A request and its response in memory. Unlike a socket, it can come from any address. */
public final class FakeExchange implements Exchange {
    static final String CHANNEL_BINDING = "0123";

    final Map<String, String> responseHeaders = new TreeMap<>();

    private final String method;
    private final URI uri;
    private final byte[] request;
    private final InetAddress from;
    private final Map<String, String> requestHeaders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final ByteArrayOutputStream response = new ByteArrayOutputStream();
    private boolean isAuthenticated;
    private int status = -1;
    private String reason = "";

    /** @param line the method and the target, such as {@code GET /metrics} */
    public FakeExchange(String line, String body, String from) {
        this.method = line.split(" ", -1)[0];
        this.uri = URI.create(line.split(" ", -1)[1]);
        this.request = body.getBytes(UTF_8);
        this.from = InetAddress.ofLiteral(from);
    }

    public FakeExchange with(String header, String value) {
        requestHeaders.put(header, value);
        return this;
    }

    public int status() {
        return status;
    }

    String reason() {
        return reason;
    }

    public String responseHeader(String name) {
        return responseHeaders.getOrDefault(name, "");
    }

    public String responseText() {
        return response.toString(UTF_8);
    }

    JsonNode data() {
        assertThat(status).as(responseText()).isEqualTo(200);
        return ApiJson.parse(response.toByteArray()).path("data");
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public String path() {
        return uri.getPath();
    }

    @Override
    public String query() {
        return Objects.requireNonNullElse(uri.getRawQuery(), "");
    }

    @Override
    public String header(String name) {
        return requestHeaders.getOrDefault(name, "");
    }

    @Override
    public InetAddress remoteAddress() {
        return from;
    }

    @Override
    public InetAddress localAddress() {
        return InetAddress.ofLiteral("192.0.2.2");
    }

    @Override
    public Optional<String> channelBinding() {
        return Optional.of(CHANNEL_BINDING);
    }

    @Override
    public byte[] body(int maxBytes) {
        return Arrays.copyOf(request, Math.min(maxBytes, request.length));
    }

    @Override
    public boolean isAbandoned() {
        return false;
    }

    @Override
    public void setQueued(boolean isQueued) {}

    @Override
    public void markAuthenticated() {
        isAuthenticated = true;
    }

    boolean isAuthenticated() {
        return isAuthenticated;
    }

    @Override
    public void setHeader(String name, String value) {
        responseHeaders.put(name, value);
    }

    @Override
    public void setReason(String phrase) {
        reason = phrase;
    }

    @Override
    public void send(int code, byte[]... body) {
        assertThat(status).as("the status of an earlier response").isEqualTo(-1);
        status = code;
        if (!method.equals("HEAD")) {
            Stream.of(body).forEach(response::writeBytes);
        }
    }

    @Override
    public void stream(byte[] part) {
        throw new AssertionError("no request here opens a stream");
    }
}
