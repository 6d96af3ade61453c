package org.quorate.runtime.ipc;

import java.util.Map;
import java.util.function.LongSupplier;
import org.quorate.base.log.Log;
import org.quorate.engine.Node;
import org.quorate.ipc.libqb.ClientConnection;
import org.quorate.ipc.libqb.IpcSession;
import org.quorate.ipc.libqb.RequestRate;
import org.quorate.services.framework.ServiceId;

/**
 * Creates sessions for clients in the node's own process. They are the same sessions that corosync's libraries get, but
 * without a socket.
 */
public final class InProcessSessions {
    private final IpcSessionContext access;

    /**
     * Creates the factory.
     *
     * @param clock the node's clock, in ns
     */
    public InProcessSessions(Node node, LongSupplier clock, Log log) {
        this.access = new IpcSessionContext(node, clock, log, new IpcClientStatistics(Map.of()));
    }

    /**
     * Returns the service whose client socket has this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static ServiceId serviceOf(String socket) {
        for (ServiceId service : ServiceId.values()) {
            if (service.clientFunctions() > 0 && service.shortName().equals(socket)) {
                return service;
            }
        }
        throw new IllegalArgumentException("no service has a socket '" + socket + "'");
    }

    /** Returns whether the service is loaded and accepts clients. */
    public boolean isLoaded(ServiceId service) {
        return service.clientFunctions() > 0 && access.services().isLoaded(service);
    }

    /** Opens a session, as an input of the node. {@link IpcSession#onDisconnect} ends it. */
    public IpcSession open(ServiceId service, ClientConnection connection) {
        return ServiceIpcSessionFactory.open(access, service, connection);
    }

    /** Returns the rate at which requests to a service may currently be accepted. */
    public RequestRate rate(ServiceId service) {
        return access.rate(service);
    }

    /**
     * Runs an action that ends sessions while a service is being unloaded, which happens inside an input of the node.
     */
    public void insideInput(Runnable action) {
        access.insideInput(action);
    }

    /**
     * Notifies the trackers of statistics of any changes. It must be called between inputs.
     *
     * @param connectionChanges a counter that increases whenever a client connects or disconnects
     */
    public void notifyStatisticsTrackers(long nowNanos, LongSupplier connectionChanges) {
        access.watch().poll(nowNanos, connectionChanges);
    }

    /** Returns when {@link #notifyStatisticsTrackers} must be called next, in ns, or {@link Long#MAX_VALUE} if it need not be. */
    public long nextStatisticsNanos() {
        return access.watch().nextDeadlineNanos();
    }
}
