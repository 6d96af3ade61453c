package org.quorate.totem;

/** The interface through which the layer above sends totally ordered messages. */
public interface OrderedSender {
    /**
     * Queues one message for all members, including this node, in total order. The bytes are copied.
     *
     * @param header the first bytes of the message; may be empty
     * @param payload the rest, {@code payloadLength} bytes starting at {@code payloadOffset}
     * @return whether there was room; if not, the caller should retry at the next token
     */
    boolean send(TotemGroup group, byte[] header, byte[] payload, int payloadOffset, int payloadLength);

    /** Queues a message that is given as a single array. */
    default boolean send(TotemGroup group, byte[] message) {
        return send(group, message, message, 0, 0);
    }

    /**
     * Reports the progress of the local file system, so that the token can wait briefly for its next message. This
     * affects only timing.
     */
    default void onCommitStep(PmxcfsCommitStep step) {}

    /** Lets the token carry the acknowledgements of pmxcfs, and names who takes them off. */
    default void carryAcksFor(AckCollector collector) {}

    /**
     * Puts an acknowledgement of pmxcfs on the next token.
     *
     * @param ack has {@link org.quorate.totem.wire.AckBundle#ACK_BYTES} bytes at the offset, which are copied
     * @return false if it must be sent as an ordinary message
     */
    default boolean carryAck(int pid, byte[] ack, int offset) {
        return false;
    }

    /**
     * Returns whether a message of this many bytes would be accepted now. Client requests are admitted by this test
     * (spec 30 §1.8).
     */
    boolean hasRoomFor(int bytes);

    /** Reports that all services have synchronised, so that totem uses its regular queue again (spec 20 §7.7). */
    void synchronizationComplete();

    /** Asks for {@link TotemListener#onTokenSent} soon, waking a held token (spec 20 §5.9). */
    void requestToken();

    /**
     * Runs the action once every member of the ring has received everything that has been delivered here so far.
     * Messages that the action sends go out in the same token visit. Members that are not in the next ring are not
     * waited for.
     */
    void whenSafe(Runnable action);

    /**
     * Returns the size, in bytes, from which a message is refused however much room there is (spec 30 §3.8). The
     * default is that of a knet ring, with its 64 slots of 65446 bytes.
     */
    default int messageSizeLimit() {
        return (64 - 3) * (65446 - 8 - 16);
    }
}
