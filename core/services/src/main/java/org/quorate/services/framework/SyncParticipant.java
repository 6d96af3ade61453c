package org.quorate.services.framework;

import org.quorate.base.RingId;

/** A service that takes part in the synchronisation after a configuration change (spec 30 §2). */
public interface SyncParticipant {
    /**
     * Begins a new configuration. It is called for all services before any message of the new ring is delivered.
     *
     * @param transitional the members that come from this node's previous configuration, in ascending order; empty for
     *     the first configuration
     * @param members the members of the new configuration, in ascending order
     */
    void syncInit(int[] transitional, int[] members, RingId ringId);

    /**
     * Sends the state that the other nodes need. It is called at each token until it returns {@link SyncProgress#DONE}.
     */
    SyncProgress syncProcess();

    /** Activates the new state, after all members have sent theirs and everything has been received. */
    void syncActivate();

    /** Aborts the synchronisation, because another configuration change has arrived. */
    void syncAbort();
}
