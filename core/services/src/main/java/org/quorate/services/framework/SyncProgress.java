package org.quorate.services.framework;

/** How far a service is with its part of a synchronisation. */
public enum SyncProgress {
    /** Everything is sent and nothing is waited for. */
    DONE,

    /** The ring's queue had no room for all: to be continued as soon as the token has been here again. */
    UNSENT,

    /**
     * Something outside of the ring is waited for. No token is asked for meanwhile, or the ring turns as fast as it can for nothing;
     * the service asks for one ({@link ServiceChannel#requestToken}) when it can go on.
     */
    WAITING
}
