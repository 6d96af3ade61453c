package org.quorate.client.service;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.client.Cluster;
import org.quorate.client.ConnectOptions;
import org.quorate.client.DaemonConnector;
import org.quorate.client.connection.LibqbEndpoint;

/** Connects to a daemon as corosync's libraries do. */
public final class LibqbConnector implements DaemonConnector {
    @Override
    public Cluster connect(@Nullable Path sockets, ConnectOptions options) {
        return new ConnectedCluster(
                new LibqbEndpoint(options.connectTimeout(), sockets == null ? null : sockets.toString()), options);
    }
}
