package org.quorate.totem.wire;

/**
 * The result of decoding a message. With any result but {@link #VALID}, the message is logged and dropped (spec 20
 * §2.10).
 */
public enum DecodeResult {
    VALID,
    TOO_SHORT,
    TOO_LONG,
    /** The message has a count, a list or a sequence that no correct node sends. */
    CORRUPT
}
