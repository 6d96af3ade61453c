package org.quorate.services.cfg;

/** Receives the requests to a tracking client of cfg. It must not call into the service from within a callback. */
@FunctionalInterface
public interface CfgListener {
    /**
     * Asks whether the node may shut down. The client must answer with {@link CfgService#replyToShutdown} within
     * {@code cfg.shutdown_timeout}.
     *
     * @param flags the flags of the request, {@link ShutdownNegotiation#REQUEST} or
     *     {@link ShutdownNegotiation#REGARDLESS}
     */
    void onShutdownRequest(int flags);
}
