package org.quorate.system;

import org.quorate.base.wire.Endian;

/**
 * Verifies deliveries against the {@link MessagePattern} of one sender, as cpg-client.c does: no message is missing,
 * duplicated or reordered, and each has the size and content that was sent. This class is not thread-safe.
 */
public final class DeliveryVerifier {
    /** The maximum size of a message, in bytes. */
    public static final int MAX_SIZE = 1 << 20;

    private final MessagePattern pattern = new MessagePattern(MAX_SIZE);
    private int size;
    private long next;
    private boolean knowsNext;
    private String damage = "";

    /** Sets the size of the following messages. Their sequence numbers continue. */
    public void expect(int bytes) {
        if (bytes < MessagePattern.STAMP_BYTES || bytes > MAX_SIZE) {
            throw new IllegalArgumentException("messages of " + bytes + " bytes cannot be checked");
        }
        size = bytes;
    }

    public void verify(byte[] buffer, int offset, int length) {
        if (!damage.isEmpty()) {
            return;
        }
        if (length != size) {
            damage = "a message of " + length + " bytes, not " + size;
            return;
        }
        long sequence = Endian.LITTLE.getLong(buffer, offset);
        if (knowsNext && sequence != next) {
            damage = "message " + sequence + " in place of " + next;
        } else if (!pattern.matches(sequence, buffer, offset, MessagePattern.STAMP_BYTES, size)) {
            damage = "message " + sequence + " with other content than was sent";
        }
        next = sequence + 1;
        knowsNext = true;
    }

    /** Returns the first error found in a delivery, or an empty string if there was none. */
    public String damage() {
        return damage;
    }
}
