package org.quorate.agent;

import org.quorate.agent.dashboard.DashboardHandler;
import org.quorate.management.spi.PeerApi;

/**
 * Sets the limits of the JDK's HTTP server, which reads them from system properties when the first server is created.
 */
final class HttpServerLimits {
    /** The maximum number of connections per listening address. Each connection may have a thread. */
    private static final int MAX_CONNECTIONS = 128;

    private static final int REQUEST_SECONDS = 20;
    private static final int MAX_HEADER_BYTES = 16 << 10;

    private HttpServerLimits() {}

    static void apply() {
        // This limit also ends the stream of a viewer that has stopped reading.
        long answerSeconds = 2 * Math.max(PeerApi.CHANGE_SECONDS, DashboardHandler.STREAM.toSeconds());
        System.setProperty("jdk.httpserver.maxConnections", Integer.toString(MAX_CONNECTIONS));
        System.setProperty("sun.net.httpserver.maxReqTime", Integer.toString(REQUEST_SECONDS));
        System.setProperty("sun.net.httpserver.maxRspTime", Long.toString(answerSeconds));
        System.setProperty("sun.net.httpserver.maxReqHeaderSize", Integer.toString(MAX_HEADER_BYTES));
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }
}
