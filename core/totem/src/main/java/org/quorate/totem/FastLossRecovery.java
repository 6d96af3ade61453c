package org.quorate.totem;

/** The operations that a transport must provide for adaptive loss recovery (docs/internals/failure-detection.md). */
public interface FastLossRecovery {
    /**
     * Resends the last {@link TotemTransport#unicast} in such a way that a member that already has it does not see it
     * twice. A duplicate token would count as one more rotation of an idle ring (spec 20 §10.8), and the members would
     * disagree on when the token is held.
     */
    void repeat(int targetNodeId, byte[] buffer, int offset, int length);

    /** Probes the paths to the members, because an expected packet is missing. It may be called at any rate. */
    void probe();

    /** Returns how many bytes of a packet fit into one datagram. */
    int datagramBytes();
}
