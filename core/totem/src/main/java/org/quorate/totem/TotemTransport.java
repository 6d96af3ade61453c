package org.quorate.totem;

import org.jspecify.annotations.Nullable;

/**
 * What totem needs of the network below (spec 20 §8). Calls only collect; nothing is looped back: totem delivers to itself what
 * its node must receive of its own. Bytes are copied before a call returns.
 */
public interface TotemTransport {
    /** To one other member, never to this node. */
    void unicast(int targetNodeId, byte[] buffer, int offset, int length);

    /** To all other members that can be reached. */
    void multicast(byte[] buffer, int offset, int length);

    /**
     * Whether multi-byte fields may carry the destination: knet routes by {@code target_nodeid} (offset 9), udp and udpu leave
     * it 0.
     */
    boolean usesTargetNodeId();

    /**
     * The size that takes the place of {@code netmtu} when messages are packed, so that what this node sends can be smaller than what it
     * takes from others.
     *
     * @param configured bytes, as in {@code totem.netmtu}
     */
    default int packingMtu(int configured) {
        return configured;
    }

    /** What the transport does to make up for losses sooner than the ring's timers would; null if nothing, or if it is not to now. */
    default @Nullable LossRepair repair() {
        return null;
    }

    /** Whether {@link #isDeafSince} can be true. */
    default boolean tellsDeafness() {
        return false;
    }

    /** Whether the node has heard hardly anything of this one, without a break since that time of the node's timers. */
    default boolean isDeafSince(int nodeId, long sinceNanos) {
        return false;
    }

    /** Multicasts this machine refused to send since one left; always 0 with knet, as with the original. */
    default int continuousSendFailures() {
        return 0;
    }
}
