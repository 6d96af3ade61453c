package org.quorate.client.service;

import org.quorate.client.ClusterException;

/**
 * Receives the events of a service. All calls come from the session's thread, except for the first call of
 * {@link #connected}.
 */
interface ServiceListener {
    /** The listener for a service that is only queried. The next call reports a lost connection. */
    ServiceListener NONE = new ServiceListener() {
        @Override
        public void connected() {}

        @Override
        public void event(int id, byte[] buffer, int length) {}

        @Override
        public void lost(ClusterException cause) {}
    };

    /**
     * Signals a new connection, on which the listener should subscribe. If it throws, the connection attempt fails and
     * the next one begins.
     */
    void connected();

    /** Receives an event. The buffer belongs to the session. */
    void event(int id, byte[] buffer, int length);

    /** Signals that no further event is known to be waiting. */
    default void caughtUp() {}

    /** Signals that the connection is lost. */
    void lost(ClusterException cause);
}
