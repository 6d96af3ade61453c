package org.quorate.clusterfs.replication;

import java.util.function.Supplier;

/** A state machine's connection to its CPG group. No event is delivered before the call that caused it has returned. */
public interface CpgGroupConnection {
    /** Requests to join. A configuration change or {@link GroupReplicator#connectionLost} follows. */
    void join();

    /** Requests to leave. A configuration change follows. */
    void leave();

    /**
     * Sends a message to all members, including this one, in the group's order.
     *
     * @return false if the message could not be sent and will not be retried
     */
    boolean multicast(byte[] message);

    /**
     * Works like {@link #multicast}, and keeps the order with it. A connection that queues messages encodes this one only when its turn
     * has come, so that a leader need not hold a second copy of its tree.
     *
     * @param message may be called later and on another thread, so it must use only immutable data
     */
    default boolean multicastLazily(Supplier<byte[]> message) {
        return multicast(message.get());
    }
}
