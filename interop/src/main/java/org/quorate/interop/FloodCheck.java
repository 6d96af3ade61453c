package org.quorate.interop;

import org.quorate.base.wire.Endian;

/**
 * Holds deliveries to the {@link MessagePattern} of one sender, as cpg-client.c does: none left out, doubled or swapped, each of the size
 * and content that was sent. For one thread at a time.
 */
public final class FloodCheck {
    /** Of a message. */
    public static final int MAX_SIZE = 1 << 20;

    /** Behind so many bytes only samples are compared: one in every datagram's worth, and the end. */
    private static final int WHOLE_BYTES = 2048;

    private static final int SAMPLE_BYTES = 64;
    private static final int SAMPLE_STRIDE = 1024;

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
        } else if (!hasPattern(sequence, buffer, offset)) {
            damage = "message " + sequence + " with other content than was sent";
        }
        next = sequence + 1;
        knowsNext = true;
    }

    private boolean hasPattern(long sequence, byte[] buffer, int offset) {
        int whole = Math.min(size, WHOLE_BYTES);
        boolean matches = pattern.matches(sequence, buffer, offset, MessagePattern.STAMP_BYTES, whole);
        for (int at = whole; matches && at < size; at += SAMPLE_STRIDE) {
            int from = at + SAMPLE_STRIDE < size ? at : size - SAMPLE_BYTES;
            matches = pattern.matches(sequence, buffer, offset, from, from + SAMPLE_BYTES);
        }
        return matches;
    }

    /** The first thing that was wrong with a delivery; empty if nothing was. */
    public String damage() {
        return damage;
    }
}
