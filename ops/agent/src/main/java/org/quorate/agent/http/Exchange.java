package org.quorate.agent.http;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;

/** A request and its response. One thread uses it, and each call that waits for the client has a deadline. */
public interface Exchange {
    /** Answers a request. */
    @FunctionalInterface
    interface Handler {
        void handle(Exchange exchange) throws IOException;
    }

    String method();

    /** Returns the decoded path. */
    String path();

    /** Returns the query as it was sent, or an empty string. */
    String query();

    /** Returns the values of a request header, joined by commas, or an empty string. */
    String header(String name);

    InetAddress remoteAddress();

    InetAddress localAddress();

    /** Returns the {@linkplain org.quorate.host.PeerProof#channelBinding channel binding} of the connection, if it has one. */
    Optional<String> channelBinding() throws IOException;

    /** Reads the request body up to this many bytes. */
    byte[] body(int maxBytes) throws IOException;

    /** Returns whether the connection is known to be closed, so that nobody waits for the response. */
    boolean isAbandoned();

    /** Tells the server whether the request only waits for its turn to log in. Such a connection is the first to give way to a new one. */
    void setQueued(boolean isQueued);

    /** Tells the server that the client has valid credentials, so that anonymous clients cannot displace its connections. */
    void markAuthenticated();

    void setHeader(String name, String value);

    /** Replaces the reason phrase of the status line. */
    void setReason(String reason);

    /** Sends the whole response. A HEAD request gets only the headers. */
    void send(int status, byte[]... body) throws IOException;

    /** Sends the next part of a response with the status 200 whose length is unknown. */
    void stream(byte[] part) throws IOException;
}
