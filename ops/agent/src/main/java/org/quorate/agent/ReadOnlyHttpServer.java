package org.quorate.agent;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.quorate.agent.dashboard.DashboardHandler;
import org.quorate.agent.http.HttpResponses;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.gather.ClusterFactsCollector;

/** Serves the dashboard and the metrics over plain HTTP, without logins or actions. */
public final class ReadOnlyHttpServer implements AutoCloseable {
    /**
     * Matches a Host header that names this machine. Any port is accepted, because a tunnel may use a different one.
     */
    private static final Pattern THIS_MACHINE =
            Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[[0:]+1])(:\\d{1,5})?");

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Creates the server and starts listening. */
    public ReadOnlyHttpServer(InetSocketAddress address, ClusterFactsCollector collector, Supplier<NodeFacts> own)
            throws IOException {
        HttpServerLimits.apply();
        server = HttpServer.create(address, 0);
        boolean isPrivate = address.getAddress().isLoopbackAddress();
        HttpHandler pages = RouteTables.withoutApi(new DashboardHandler(collector, _ -> true, false), own);
        server.createContext("/", exchange -> {
            if (isPrivate
                    && !THIS_MACHINE
                            .matcher(HttpRequestParameters.header(exchange, "Host"))
                            .matches()) {
                refuseStranger(exchange);
            } else {
                pages.handle(exchange);
            }
        });
        server.setExecutor(threads);
        server.start();
    }

    /**
     * Refuses a request for another host name, to prevent DNS rebinding: any web site can point its own name at
     * 127.0.0.1, and could then read the cluster through a visitor's browser.
     */
    private static void refuseStranger(HttpExchange exchange) throws IOException {
        try (exchange) {
            HttpResponses.line(
                    exchange,
                    HttpURLConnection.HTTP_FORBIDDEN,
                    "this server answers only to the names localhost and 127.0.0.1");
        }
    }

    /** Returns the listening address, with the port that was actually assigned. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
