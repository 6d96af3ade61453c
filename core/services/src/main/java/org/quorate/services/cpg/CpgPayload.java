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
}
