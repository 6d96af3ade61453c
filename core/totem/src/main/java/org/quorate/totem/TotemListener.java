package org.quorate.totem;

import org.quorate.base.wire.Endian;

/**
 * Receives totem's deliveries on behalf of the services. Messages and configuration changes arrive in the one order
 * that all members of a configuration share (extended virtual synchrony, spec 20 §5.8). A listener may send from within
 * a callback, but must not pass packets to totem.
 */
public interface TotemListener {
    /**
     * Delivers a configuration change. A transitional change is always followed by the regular one with the same ring
     * id.
     */
    void onConfigurationChange(ConfigurationChange change);

    /**
     * Delivers one complete ordered message, without its group header. The buffer is valid only during the call.
     *
     * @param senderNodeId the originator
     * @param order the byte order of the sender
     */
    void onMessage(TotemGroup group, int senderNodeId, Endian order, byte[] buffer, int offset, int length);

    /**
     * Reports that the token has been handled and passed on or held. Work that waited for the next token runs now, and
     * what it sends goes out at the next visit (spec 20 §5.1 step 19).
     */
    void onTokenSent();

    /** Returns whether this node reports quorum, while the given nodes alone have no majority of the votes. */
    default boolean wouldLoseMajority(int[] nodeIds) {
        return false;
    }
}
