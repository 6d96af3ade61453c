package org.quorate.knet;

/** Receives the events of knet. It is called while knet handles an input, after knet has updated its own state. */
public interface KnetListener {
    /**
     * Delivers a complete, authenticated, decompressed message. The buffer is valid only during the call.
     *
     * @param fromHost the sender's node id
     * @param channel the data channel, 0..31; totem uses 0
     */
    void onMessage(int fromHost, int channel, byte[] buffer, int offset, int length);

    /** Reports that a host has gained its first usable link or lost its last. */
    void onReachabilityChanged(int hostId, boolean reachable);

    /**
     * Returns whether the layer above still waits for this host, so that its lost links should be restored as fast as
     * possible. It must have no side effects.
     */
    default boolean isAwaited(int hostId) {
        return true;
    }

    /** Reports that a link to a host went up or down. */
    void onLinkChanged(int hostId, int link, boolean up);

    /** Reports the new number of payload bytes that fit into one datagram on every connected link. */
    void onDataMtuChanged(int mtu);
}
