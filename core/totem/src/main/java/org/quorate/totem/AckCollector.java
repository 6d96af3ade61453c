package org.quorate.totem;

import org.quorate.totem.wire.AckBundle;

/** Takes the acknowledgements of pmxcfs off the token (spec 60 §4.10). A bundle is valid only during a call. */
public interface AckCollector {
    /** Returns whether a pmxcfs of this node is in its group. */
    boolean hasMember();

    /** Returns false if a member on this node would ignore a bundle. */
    boolean acceptsBundles();

    /** Queues the bundle as one ordered message to the group. Returns false if there is no member or no room. */
    boolean multicast(AckBundle acks);

    /** Shows the bundle to the local member ahead of its ordered delivery. */
    void preview(AckBundle acks);
}
