package org.quorate.agent;

import org.quorate.agent.dashboard.Dashboard;
import org.quorate.management.spi.Peer;

/** The JDK's server takes its limits from properties of the process, when the first one is made. */
final class ServerLimits {
    /** Of each address; each may have a thread. */
    private static final int MAX_CONNECTIONS = 128;

    private static final int REQUEST_SECONDS = 20;
    private static final int MAX_HEADER_BYTES = 16 << 10;

    private ServerLimits() {}

    static void apply() {
        // also ends the stream of a viewer who has stopped reading
        long answerSeconds = 2 * Math.max(Peer.CHANGE_SECONDS, Dashboard.STREAM.toSeconds());
        System.setProperty("jdk.httpserver.maxConnections", Integer.toString(MAX_CONNECTIONS));
        System.setProperty("sun.net.httpserver.maxReqTime", Integer.toString(REQUEST_SECONDS));
        System.setProperty("sun.net.httpserver.maxRspTime", Long.toString(answerSeconds));
        System.setProperty("sun.net.httpserver.maxReqHeaderSize", Integer.toString(MAX_HEADER_BYTES));
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }
}
