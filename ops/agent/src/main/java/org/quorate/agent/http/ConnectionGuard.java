package org.quorate.agent.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.eclipse.jetty.io.EndPoint;
import org.quorate.agent.http.ConnectionLimiter.Activity;

/**
 * Closes the connections that exceed a limit or miss a deadline. The deadlines are absolute, unlike Jetty's idle timeout, which a client
 * resets with every byte. Closing never blocks.
 */
final class ConnectionGuard {
    private final Function<InetAddress, Client> clients;
    private final HttpServer.Timeouts timeouts;
    private final Runnable requestSweep;
    private final ConnectionLimiter<EndPoint> limiter = new ConnectionLimiter<>();
    private final Map<EndPoint, Long> deadlineNanos = new ConcurrentHashMap<>();
    private volatile Predicate<InetSocketAddress> isForNodesOnly = _ -> false;

    /** @param requestSweep makes sure that {@link #closeOverdue} is called soon; a server without clients needs no timer */
    ConnectionGuard(Function<InetAddress, Client> clients, HttpServer.Timeouts timeouts, Runnable requestSweep) {
        this.clients = clients;
        this.timeouts = timeouts;
        this.requestSweep = requestSweep;
    }

    void reserveForNodes(Predicate<InetSocketAddress> isReserved) {
        isForNodesOnly = isReserved;
    }

    private boolean isBarred(EndPoint socket) {
        return socket.getLocalSocketAddress() instanceof InetSocketAddress local
                && isForNodesOnly.test(local)
                && socket.getRemoteSocketAddress() instanceof InetSocketAddress remote
                && clients.apply(remote.getAddress()).kind() != Client.Kind.NODE;
    }

    void opened(EndPoint socket) {
        if (!(socket.getRemoteSocketAddress() instanceof InetSocketAddress remote) || isBarred(socket)) {
            socket.close();
            return;
        }
        Client client = clients.apply(remote.getAddress());
        expectRequest(socket);
        Optional<EndPoint> victim;
        synchronized (limiter) {
            victim = limiter.admit(socket, client);
        }
        victim.ifPresent(EndPoint::close);
    }

    void closed(EndPoint socket) {
        deadlineNanos.remove(socket);
        synchronized (limiter) {
            limiter.remove(socket);
        }
    }

    void beginAnswer(EndPoint socket) {
        expectNothing(socket);
        setActivity(socket, Activity.BUSY);
    }

    void endAnswer(EndPoint socket) {
        expectRequest(socket);
        setActivity(socket, Activity.IDLE);
    }

    void setActivity(EndPoint socket, Activity activity) {
        synchronized (limiter) {
            limiter.setActivity(socket, activity);
        }
    }

    void markAuthenticated(EndPoint socket) {
        synchronized (limiter) {
            limiter.markAuthenticated(socket);
        }
    }

    void expectRequest(EndPoint socket) {
        deadlineNanos.put(socket, System.nanoTime() + timeouts.request().toNanos());
        requestSweep.run();
    }

    void expectRead(EndPoint socket) {
        deadlineNanos.put(socket, System.nanoTime() + timeouts.response().toNanos());
        requestSweep.run();
    }

    /** Stops the clock while the client waits for the server. */
    void expectNothing(EndPoint socket) {
        deadlineNanos.remove(socket);
    }

    void closeOverdue() {
        if (!deadlineNanos.isEmpty()) {
            requestSweep.run();
        }
        long now = System.nanoTime();
        deadlineNanos.forEach((socket, deadline) -> {
            if (now - deadline > 0 || !socket.isOpen() || isBarred(socket)) {
                socket.close();
                closed(socket);
            }
        });
    }
}
