package org.quorate.client;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What {@link Cluster#connect} connects with. This artifact provides it as a service, so that the API does not depend on what implements it;
 * applications have no use for it.
 */
public interface DaemonConnector {
    /** @param sockets directory of the daemon's sockets, {@code null} for the machine's own daemon */
    Cluster connect(@Nullable Path sockets, ConnectOptions options);
}
