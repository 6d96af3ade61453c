package org.quorate.services.cpg;

/** Locates the application's payload in a cpg message (spec 30 §3.1). */
public final class CpgPayload {
    /** The result for a message that has no payload. */
    public static final int NONE = Integer.MAX_VALUE;

    private CpgPayload() {}

    /**
     * Returns where the payload begins. It extends to the end of the message.
     *
     * @param function the function number of the message
     * @return the offset from the beginning of the message, in bytes, or {@link #NONE}
     */
    public static int begin(int function) {
        return switch (function) {
            case CpgMulticastMessage.WHOLE_FUNCTION -> CpgMulticastMessage.WHOLE_HEADER_BYTES;
            case CpgMulticastMessage.FRAGMENT_FUNCTION -> CpgMulticastMessage.FRAGMENT_HEADER_BYTES;
            default -> NONE;
        };
    }

    /**
     * Returns how many leading bytes of a payload the node acts on, so that a replay needs them. These are the type of
     * a state message of pmxcfs, the header of an extension, and a whole probe. They never contain a file's name or
     * content.
     *
     * @param buffer holds the payload, or at least its first 52 bytes; with fewer, the result is 0
     * @param length the length of the whole payload, in bytes
     */
    public static int inspectedBytes(byte[] buffer, int offset, int length) {
        return PmxcfsMessageClassifier.inspectedBytes(buffer, offset, length);
    }

    /**
     * Zeroes what a replay does not need of a local client's whole payload. Besides the {@link #inspectedBytes}, that leaves the flags of
     * a sign of life, and an acknowledgement without its hash.
     */
    public static void redactSent(byte[] buffer, int offset, int length) {
        PmxcfsMessageClassifier.redactSent(buffer, offset, length);
    }
}
