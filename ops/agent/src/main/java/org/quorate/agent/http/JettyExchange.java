package org.quorate.agent.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.http.ConnectionLimiter.Activity;
import org.quorate.host.PeerProof;

/** Adapts Jetty's asynchronous request and response to a handler that blocks. */
final class JettyExchange implements Exchange {
    /** Proxmox's client cuts nothing off, but the headers of a response are limited. */
    private static final int MAX_REASON_CHARACTERS = 1000;

    private final Request request;
    private final Response response;
    private final EndPoint socket;
    private final ConnectionGuard guard;
    private final InetAddress remote;
    private final InetAddress local;

    JettyExchange(Request request, Response response, EndPoint socket, ConnectionGuard guard) throws IOException {
        this.request = request;
        this.response = response;
        this.socket = socket;
        this.guard = guard;
        this.remote = address(socket.getRemoteSocketAddress());
        this.local = address(socket.getLocalSocketAddress());
    }

    private static InetAddress address(@Nullable SocketAddress address) throws IOException {
        if (address instanceof InetSocketAddress inet) {
            return inet.getAddress();
        }
        throw new ClosedChannelException();
    }

    @Override
    public String method() {
        return request.getMethod();
    }

    @Override
    public String path() {
        return Objects.requireNonNullElse(request.getHttpURI().getDecodedPath(), "");
    }

    @Override
    public String query() {
        return Objects.requireNonNullElse(request.getHttpURI().getQuery(), "");
    }

    @Override
    public String header(String name) {
        return String.join(",", request.getHeaders().getValuesList(name));
    }

    @Override
    public InetAddress remoteAddress() {
        return remote;
    }

    @Override
    public InetAddress localAddress() {
        return local;
    }

    @Override
    public Optional<String> channelBinding() throws IOException {
        return request.getConnectionMetaData().getConnection().getEndPoint() instanceof SslConnection.SslEndPoint tls
                ? PeerProof.channelBinding(tls.getSslConnection().getSSLEngine().getSession())
                : Optional.empty();
    }

    @Override
    public byte[] body(int maxBytes) throws IOException {
        guard.expectRequest(socket);
        try {
            return Request.asInputStream(request).readNBytes(maxBytes);
        } catch (HttpException.RuntimeException | HttpException.IllegalArgumentException malformed) {
            throw new IOException("the request body is malformed", malformed);
        } finally {
            guard.expectNothing(socket);
        }
    }

    @Override
    public boolean isAbandoned() {
        return !socket.isOpen();
    }

    @Override
    public void setQueued(boolean isQueued) {
        guard.setActivity(socket, isQueued ? Activity.QUEUED : Activity.BUSY);
    }

    @Override
    public void markAuthenticated() {
        guard.markAuthenticated(socket);
    }

    @Override
    public void setHeader(String name, String value) {
        response.getHeaders().put(name, value);
    }

    @Override
    public void setReason(String reason) {
        String line = reason.strip().replaceAll("[^ -~]", " ");
        String phrase = line.substring(0, Math.min(line.length(), MAX_REASON_CHARACTERS));
        // Jetty's API has no reason phrases, because HTTP/2 has none.
        request.addHttpStreamWrapper(stream -> new HttpStream.Wrapper(stream) {
            @Override
            public void send(
                    MetaData.Request asked,
                    MetaData.@Nullable Response head,
                    boolean last,
                    ByteBuffer content,
                    Callback callback) {
                MetaData.Response reworded = head == null
                        ? null
                        : new MetaData.Response(
                                head.getStatus(),
                                phrase,
                                head.getHttpVersion(),
                                head.getHttpFields(),
                                head.getContentLength());
                super.send(asked, reworded, last, content, callback);
            }
        });
    }

    @Override
    public void send(int status, byte[]... body) throws IOException {
        response.setStatus(status);
        response.getHeaders()
                .put(
                        HttpHeader.CONTENT_LENGTH,
                        Stream.of(body).mapToLong(part -> part.length).sum());
        write(true, body.length == 0 ? new byte[][] {new byte[0]} : body);
    }

    @Override
    public void stream(byte[] part) throws IOException {
        write(false, part);
    }

    private void write(boolean isLast, byte[]... parts) throws IOException {
        guard.expectRead(socket);
        try {
            for (int i = 0; i < parts.length; i++) {
                Content.Sink.write(response, isLast && i == parts.length - 1, ByteBuffer.wrap(parts[i]));
            }
        } finally {
            guard.expectNothing(socket);
        }
    }

    /** Ends a response that was streamed. */
    void finish() throws IOException {
        if (!response.hasLastWrite()) {
            write(true, new byte[0]);
        }
    }
}
