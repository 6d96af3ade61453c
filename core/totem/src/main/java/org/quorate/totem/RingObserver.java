package org.quorate.totem;

import org.quorate.totem.wire.MembJoin;

/**
 * Observes the packets of the ring protocol as this node sends and delivers them, for checkers and recordings. It must
 * have no side effects on the ring. The bytes are valid only during a call and have the layout of spec 20 §2.
 */
public interface RingObserver {
    /** An observer that ignores everything. */
    RingObserver NONE = new RingObserver() {};

    /** Reports a packet that is sent or retransmitted, to one member or to all. */
    default void onSend(byte[] packet, int offset, int length) {}

    /** Reports a received join or leave message, before it is evaluated. */
    default void onJoinReceived(MembJoin join) {}

    /** Reports the delivery of an ordered packet. The messages that end in it are delivered next. */
    default void onDeliver(byte[] packet, int offset, int length) {}

    /** Reports the delivery of a configuration, in order with the packets. */
    default void onConfigurationChange(ConfigurationChange change) {}
}
