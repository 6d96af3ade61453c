package org.quorate.knet;

/** The layer above knet. Called while knet handles an input, after its own state is complete. */
public interface KnetListener {
    /**
     * A whole, authenticated, decompressed message. The buffer is only valid during the call.
     *
     * @param fromHost the sender's node id
     * @param channel data channel 0..31, 0 for totem
     */
    void onMessage(int fromHost, int channel, byte[] buffer, int offset, int length);

    /** A join of totem was dropped. Only the replay of a recording of layout 5 calls this. */
    default void onDroppedJoin(int fromHost) {}

    /** A host has its first usable link, or has lost its last. */
    void onReachabilityChanged(int hostId, boolean reachable);

    /**
     * A host is to be evicted. Only the replay of a recording of layout 3 calls this, once until the host has been heard again.
     *
     * @param reason for the log, behind the words "node 3"
     */
    default void onDeparted(int hostId, String reason) {}

    /** Whether the layer above still counts on this host, so that its lost links should return as fast as possible. Must change nothing. */
    default boolean isAwaited(int hostId) {
        return true;
    }

    /** One link to one host went up or down. */
    void onLinkChanged(int hostId, int link, boolean up);

    /** User bytes that fit one datagram on every connected link. */
    void onDataMtuChanged(int mtu);
}
