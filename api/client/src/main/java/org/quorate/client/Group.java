package org.quorate.client;

import java.util.List;

/**
 * Represents this process's membership in a group. Every member receives the same messages and membership changes in
 * the same order.
 */
public interface Group extends AutoCloseable {
    /** The maximum length of a group name, in bytes of UTF-8. */
    int MAX_NAME_BYTES = 128;

    /** Returns the name of the group. */
    String name();

    /** Returns the identity of this process as the other members see it. */
    Member self();

    /** Returns the members as of the last change that was delivered to the listener. */
    List<Member> members();

    /**
     * Sends a message to all members, including this one. The call returns when the node has accepted the message, not
     * when it is delivered, and it blocks while the node applies flow control. Any number of threads may send; the
     * messages of one thread stay in order.
     *
     * @param content up to 2 GiB; a message larger than about 1 MiB is fragmented, and the receivers reassemble it
     * @throws BackPressureException if the listener calls this method while flow control blocks senders
     * @throws ClusterException if the group has been left, or the membership has ended because the listener failed; the
     *     message says which, and includes what the listener threw
     * @throws ClusterUnavailableException if the connection is lost, in which case it is unknown whether the message
     *     was sent
     * @throws RequestRefusedException with {@code INTERRUPT} if the ring changed in the middle of a fragmented message;
     *     no member receives that message, so send it again
     */
    void send(byte[] content);

    /**
     * Sends a message like {@link #send}, but only if the node accepts it immediately and without fragmentation.
     *
     * @return whether the message was sent; if not, no part of it was sent
     */
    default boolean trySend(byte[] content) {
        return false;
    }

    /**
     * Leaves the group. The listener first receives all events that precede the leave, unless the listener itself calls
     * this method. Closing again has no effect. Even if this method throws, the connection is closed and the membership
     * ends.
     *
     * @throws ClusterTimeoutException if the node does not accept the leave in time; the other members then see a
     *     process failure instead of a leave
     * @throws RequestRefusedException if the node refuses the leave
     */
    @Override
    void close();
}
