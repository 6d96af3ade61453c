package org.quorate.knet;

import org.quorate.config.FailureDetectionSettings;

/**
 * Draws conclusions about a host from the pings of {@link LinkProber} and from the host's packets. {@link KnetPolicy}
 * chooses the implementation.
 */
public interface FailureDetector {
    /** Applies the settings, at startup and after each change. */
    default void configure(FailureDetectionSettings settings) {}

    /** Runs every 200 ms. */
    default void onTick() {}

    /** Records any authenticated packet of the host. */
    default void onPacket(KnetHost host) {}

    /** Records an ICMP error in which the peer's machine reports that no process listens on the port. */
    default void onRefused(Link link) {}

    /** Records a timed ping of any kind. */
    void onPingSent(Link link);

    /** Records a pong, and returns whether to ping the link again at once. */
    boolean onPong(Link link);

    /** Handles the loss of a host's last link. It is called only with {@code fast_recovery}. */
    void onLastLinkLost(Link link);

    /** Returns whether pings to this host can help when an expected message is missing. */
    boolean isWorthProbing(KnetHost host);

    /** Returns whether the host at the other end of this link answers on none of its links, so that its messages are dropped. */
    boolean isDeaf(Link arrival);

    /** Returns whether the host has answered hardly any pings, on any link, since the given time. */
    boolean isDeafSince(KnetHost host, long sinceNanos);
}
