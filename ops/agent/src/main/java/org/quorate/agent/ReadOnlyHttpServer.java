package org.quorate.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.quorate.agent.http.Client;
import org.quorate.agent.http.Exchange;
import org.quorate.agent.http.HttpResponses;
import org.quorate.agent.http.HttpServer;
import org.quorate.agent.http.Router;
import org.quorate.agent.http.Visibility;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.management.OperationException;

/** Serves the dashboard and the metrics over plain HTTP, without logins or actions. */
public final class ReadOnlyHttpServer implements AutoCloseable {
    /**
     * Matches a Host header that names this machine. Any port is accepted, because a tunnel may use a different one.
     */
    private static final Pattern THIS_MACHINE =
            Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[[0:]+1])(:\\d{1,5})?");

    private final HttpServer server;
    private final InetSocketAddress address;

    /**
     * Creates the server and starts listening.
     *
     * @param showsDetails whether viewers see everything, and not only the cluster's health
     */
    public ReadOnlyHttpServer(
            InetSocketAddress address, boolean showsDetails, ClusterFactsCollector collector, Supplier<NodeFacts> own)
            throws IOException {
        boolean isPrivate = address.getAddress().isLoopbackAddress();
        Router pages = RouteTables.withoutApi(showsDetails ? Visibility.EVERYTHING : Visibility.HEALTH, collector, own);
        server = new HttpServer(
                exchange -> {
                    if (isPrivate
                            && !THIS_MACHINE.matcher(exchange.header("Host")).matches()) {
                        refuseStranger(exchange);
                    } else {
                        pages.handle(exchange);
                    }
                },
                null,
                from -> Client.of(from, _ -> false),
                HttpServer.Timeouts.USUAL,
                bug -> System.err.println(
                        "quorate: " + OperationException.of(bug).text()));
        try {
            this.address = server.listen(address);
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    /**
     * Refuses a request for another host name, to prevent DNS rebinding: any web site can point its own name at
     * 127.0.0.1, and could then read the cluster through a visitor's browser.
     */
    private static void refuseStranger(Exchange exchange) throws IOException {
        HttpResponses.line(
                exchange,
                HttpURLConnection.HTTP_FORBIDDEN,
                "this server answers only to the names localhost and 127.0.0.1");
    }

    /** Returns the listening address, with the port that was actually assigned. */
    public InetSocketAddress address() {
        return address;
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
