package org.quorate.client;

/** The registration of a listener. */
public interface Subscription extends AutoCloseable {
    /**
     * Cancels the subscription without waiting for a listener call that is in progress. Closing again has no effect. If
     * the connection is lost or closed, this method does not throw, because the subscription ended with the connection.
     *
     * @throws ClusterException if the node fails to cancel the subscription; the listener is no longer called even then
     */
    @Override
    void close();
}
