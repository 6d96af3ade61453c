package org.quorate.client.connection;

/** A node to whose services a client can connect. */
public interface NodeEndpoint {
    /**
     * Connects to a service. It waits for a limited time if the node is still starting.
     *
     * @throws org.quorate.client.ClusterUnavailableException if the node is not running
     * @throws org.quorate.client.AccessDeniedException if the node denies access to this process
     */
    ServiceConnection connect(CorosyncService service);

    /** Returns the clock and the threads that the sessions of this endpoint's clients use. */
    default ClientScheduler scheduling() {
        return ClientScheduler.MACHINE;
    }

    /** Returns whether calls block in native code, in which case they must not run on a virtual thread. */
    default boolean waitsInNativeCode() {
        return false;
    }
}
