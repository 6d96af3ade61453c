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
import org.quorate.agent.dashboard.Dashboard;
import org.quorate.agent.http.Responses;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.gather.Survey;

/** The dashboard and the metrics by plain HTTP: no logins, no acts. */
public final class PlainServer implements AutoCloseable {
    /** With any port, for a tunnel may have another. */
    private static final Pattern THIS_MACHINE =
            Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[[0:]+1])(:\\d{1,5})?");

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Listens at once. */
    public PlainServer(InetSocketAddress address, Survey survey, Supplier<NodeFacts> own) throws IOException {
        ServerLimits.apply();
        server = HttpServer.create(address, 0);
        boolean isPrivate = address.getAddress().isLoopbackAddress();
        HttpHandler pages = Routes.withoutApi(new Dashboard(survey, _ -> true, false), own);
        server.createContext("/", exchange -> {
            if (isPrivate
                    && !THIS_MACHINE
                            .matcher(Parameters.header(exchange, "Host"))
                            .matches()) {
                refuseStranger(exchange);
            } else {
                pages.handle(exchange);
            }
        });
        server.setExecutor(threads);
        server.start();
    }

    /** Any web site can let a name of its own stand for 127.0.0.1, and would then read the cluster through its visitor's browser. */
    private static void refuseStranger(HttpExchange exchange) throws IOException {
        try (exchange) {
            Responses.line(
                    exchange,
                    HttpURLConnection.HTTP_FORBIDDEN,
                    "this server answers only to the names localhost and 127.0.0.1");
        }
    }

    /** With the port that it has got. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
