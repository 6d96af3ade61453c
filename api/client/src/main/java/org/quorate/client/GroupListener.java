package org.quorate.client;

/**
 * What happens in a group, in order. All calls come from one thread of the group's own; while one runs nothing else is read, and a
 * client that does not read is held back by its node and in the end disconnected.
 *
 * <p>A call that throws ends the membership, for what it did not understand must not be passed over: {@link #onLost} is told the
 * {@link ListenerFailedException}, sending and {@link Cluster#join joining} throw with the same reason, and the others see this process leave.
 */
public interface GroupListener {
    /** A message of any member, this process included. */
    void onMessage(GroupMessage message);

    /** Members came or went; the first call is that of the own joining. */
    void onChange(GroupChange change);

    /** A new ring; comes after the changes it brought, and once after joining. */
    default void onRing(RingChange ring) {}

    /**
     * No further event is known to be waiting. A listener that collects messages, to handle them together, handles them here. The call does not
     * come for as long as events arrive faster than they are read, so such a listener needs a limit of its own.
     */
    default void onCaughtUp() {}

    /**
     * The connection to the node is lost, and the membership with it: messages in between are missed. If the reconnect policy
     * allows, the group is joined again, which shows as {@link #onChange}; otherwise the group is over. After a
     * {@link ListenerFailedException}, and if this call itself throws, it is over whatever the policy.
     */
    default void onLost(ClusterException cause) {}
}
