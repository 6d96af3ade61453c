package org.quorate.embedded;

import java.time.Duration;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.connection.ClientScheduler;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.connection.ServiceConnection;
import org.quorate.posix.Errno;
import org.quorate.runtime.ipc.InProcessSessions;

/** Connects to the services of the node in this process. */
final class EmbeddedEndpoint implements NodeEndpoint {
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final EmbeddedClientRegistry clients;
    private final Duration patience;

    /**
     * Creates an endpoint.
     *
     * @param patience how long to wait for a node whose first ring is still forming
     */
    EmbeddedEndpoint(EmbeddedClientRegistry clients, Duration patience) {
        this.clients = clients;
        this.patience = patience;
    }

    @Override
    public ServiceConnection connect(CorosyncService service) {
        long start = System.nanoTime();
        while (true) {
            switch (ask(service)) {
                case EmbeddedClientRegistry.ConnectResult.Connected connected -> {
                    return connected.connection();
                }
                case EmbeddedClientRegistry.ConnectResult.Refused refused -> {
                    if (refused.errno() != Errno.EAGAIN || System.nanoTime() - start > patience.toNanos()) {
                        throw failure(service, refused.errno());
                    }
                }
            }
            ClientScheduler.MACHINE.pause(PAUSE.toNanos());
        }
    }

    private EmbeddedClientRegistry.ConnectResult ask(CorosyncService service) {
        try {
            return clients.connect(InProcessSessions.serviceOf(service.socket()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while connecting to '" + service + "'", e);
        }
    }

    private static ClusterUnavailableException failure(CorosyncService service, int errno) {
        return new ClusterUnavailableException(
                switch (errno) {
                    case Errno.EAGAIN ->
                        "the node's first ring is still forming; service '" + service + "' is not available yet";
                    case Errno.ENOSYS ->
                        "this node has no service '" + service + "': see quorum.provider in its configuration";
                    default -> "the node has stopped";
                });
    }
}
