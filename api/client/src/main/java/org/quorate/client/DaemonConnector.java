package org.quorate.client;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The service provider interface behind {@link Cluster#connect}. This artifact provides the implementation as a
 * service, so that the API does not depend on it. Applications do not need this interface.
 */
public interface DaemonConnector {
    /**
     * Connects to a daemon.
     *
     * @param sockets the directory of the daemon's sockets, or {@code null} for the machine's default daemon
     */
    Cluster connect(@Nullable Path sockets, ConnectOptions options);
}
