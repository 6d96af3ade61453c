package org.quorate.system;

import org.quorate.base.wire.Endian;

/**
 * Holds deliveries to the {@link MessagePattern} of one sender, as cpg-client.c does: none left out, doubled or swapped, each of the size
 * and content that was sent. For one thread at a time.
 */
public final class FloodCheck {
    /** Of a message. */
    public static final int MAX_SIZE = 1 << 20;

    private final MessagePattern pattern = new MessagePattern(MAX_SIZE);
    private int size;
    private long next;
    private boolean knowsNext;
    private String damage = "";

    /** The size of the messages from now on; their numbers go on. */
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

    /** The first thing that was wrong with a delivery; empty if nothing was. */
    public String damage() {
        return damage;
    }
}
