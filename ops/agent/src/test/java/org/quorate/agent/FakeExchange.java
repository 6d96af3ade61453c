package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpPrincipal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;

/** A request and its response in memory. Unlike a socket, it can come from any address. */
final class FakeExchange extends HttpExchange {
    private final String method;
    private final URI uri;
    private final InputStream request;
    private final InetSocketAddress from;
    private final Headers requestHeaders = new Headers();
    private final Headers responseHeaders = new Headers();
    private final ByteArrayOutputStream response = new ByteArrayOutputStream();
    private int status = -1;
    private long length;
    private boolean isClosed;

    /** @param line the method and the target, such as {@code GET /metrics} */
    FakeExchange(String line, String body, String from) {
        this.method = line.split(" ")[0];
        this.uri = URI.create(line.split(" ")[1]);
        this.request = new ByteArrayInputStream(body.getBytes(UTF_8));
        this.from = new InetSocketAddress(InetAddress.ofLiteral(from), 50_000);
    }

    String responseText() {
        return response.toString(UTF_8);
    }

    /** Whether the exchange was closed after a body of the announced length, which is -1 for none. */
    boolean isComplete() {
        return isClosed && length == (response.size() == 0 ? -1 : response.size());
    }

    @Override
    public Headers getRequestHeaders() {
        return requestHeaders;
    }

    @Override
    public Headers getResponseHeaders() {
        return responseHeaders;
    }

    @Override
    public URI getRequestURI() {
        return uri;
    }

    @Override
    public String getRequestMethod() {
        return method;
    }

    @Override
    public void close() {
        isClosed = true;
    }

    @Override
    public InputStream getRequestBody() {
        return request;
    }

    @Override
    public OutputStream getResponseBody() {
        return response;
    }

    @Override
    public void sendResponseHeaders(int code, long responseLength) {
        status = code;
        length = responseLength;
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
        return from;
    }

    @Override
    public int getResponseCode() {
        return status;
    }

    @Override
    public HttpContext getHttpContext() {
        throw new UnsupportedOperationException();
    }

    @Override
    public InetSocketAddress getLocalAddress() {
        throw new UnsupportedOperationException();
    }

    @Override
    public String getProtocol() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Object getAttribute(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(String name, Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setStreams(InputStream in, OutputStream out) {
        throw new UnsupportedOperationException();
    }

    @Override
    public HttpPrincipal getPrincipal() {
        throw new UnsupportedOperationException();
    }
}
