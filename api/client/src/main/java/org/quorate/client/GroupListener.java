package org.quorate.client;

/**
 * Receives the events of a group, in order. All calls come from one thread that belongs to the group. No further events
 * are read while a call is running, and the node first throttles and eventually disconnects a client that does not
 * read.
 *
 * <p>If a call throws, the membership ends, because an event must never be skipped. {@link #onLost} then receives a
 * {@link ListenerFailedException}, sending and {@link Cluster#join joining} throw with the same reason, and the other
 * members see this process leave.
 */
public interface GroupListener {
    /** Receives a message from any member, including this process. */
    void onMessage(GroupMessage message);

    /** Receives a membership change. The first call reports this process's own join. */
    void onChange(GroupChange change);

    /** Receives a new ring. It is called after the membership changes that the ring caused, and once after joining. */
    default void onRing(RingChange ring) {}

    /**
     * Signals that no further event is known to be waiting. A listener that collects messages into batches processes
     * the batch here. This method is not called as long as events arrive faster than they are read, so such a listener
     * needs its own limit on the batch size.
     */
    default void onCaughtUp() {}

    /**
     * Signals that the connection to the node is lost, and the membership with it. Messages sent in the meantime are
     * missed. If the reconnect policy allows it, the group is joined again, which {@link #onChange} reports; otherwise
     * the membership has ended for good. After a {@link ListenerFailedException}, or if this method itself throws, the
     * group is not joined again, regardless of the policy.
     */
    default void onLost(ClusterException cause) {}
}
