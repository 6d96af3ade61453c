package org.quorate.engine.payload;

import java.util.Arrays;

/** The ranges of a byte array that must be overwritten with zeros. */
public final class RedactedRanges {
    private static final int[] NOWHERE = {};

    /** An empty set of ranges. */
    public static final RedactedRanges NONE = new RedactedRanges();

    private int[] bounds = NOWHERE;

    RedactedRanges() {}

    void add(int begin, int end) {
        if (begin < end) {
            bounds = Arrays.copyOf(bounds, bounds.length + 2);
            bounds[bounds.length - 2] = begin;
            bounds[bounds.length - 1] = end;
        }
    }

    boolean isEmpty() {
        return bounds.length == 0;
    }

    /** Returns a copy with zeros in the ranges, or the array itself if there are none. */
    public byte[] applyTo(byte[] bytes) {
        if (isEmpty()) {
            return bytes;
        }
        byte[] copy = bytes.clone();
        for (int i = 0; i < bounds.length; i += 2) {
            Arrays.fill(copy, bounds[i], bounds[i + 1], (byte) 0);
        }
        return copy;
    }
}
