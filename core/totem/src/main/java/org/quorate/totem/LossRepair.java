package org.quorate.totem;

/** What a transport must be able to do for a ring that goes by what it measures (docs/operating/failures.md). */
public interface LossRepair {
    /**
     * Sends the last {@link TotemTransport#unicast} again so that a member that has it does not see it twice. A token that it saw twice would
     * count as one more rotation of an idle ring (spec 20 §10.8), and members would disagree on when the token is held.
     */
    void repeat(int targetNodeId, byte[] buffer, int offset, int length);

    /** Something is missing, so the ways to the members are to be looked at; may be called at any rate. */
    void probe();

    /** Bytes of a packet that travel in one datagram. */
    int datagramBytes();
}
