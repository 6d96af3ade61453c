package org.quorate.knet.receive;

import java.util.Arrays;

/**
 * Records which of a sender's last 4096 messages have been delivered (spec 10 §6.1). A sender uses one wrapping
 * counter, 1..65535, for all its destinations, so gaps are normal. Links reorder packets and, in active mode, duplicate
 * them.
 */
final class DuplicateWindow {
    static final int SIZE = 4096;

    private static final int MASK = SIZE - 1;
    private static final int SEQ_MASK = 0xFFFF;

    private final boolean[] delivered = new boolean[SIZE];
    private final boolean[] reassemblyBegun = new boolean[SIZE];
    private int newest;

    /** Returns the newest sequence number seen, or 0 if there is none. */
    int newest() {
        return newest;
    }

    /**
     * Returns whether the message has already been delivered. A number newer than all previous ones advances the
     * window.
     */
    boolean isDuplicate(int seq) {
        if (newest == 0) {
            newest = seq;
        }
        int age = (newest - seq) & SEQ_MASK;
        if (age < SIZE) {
            return delivered[seq & MASK];
        }
        if (age <= SEQ_MASK - SIZE) {
            clearSlots();
        } else {
            clearSlotsAfter(newest, (seq - newest) & SEQ_MASK);
        }
        newest = seq;
        return false;
    }

    void markDelivered(int seq) {
        delivered[seq & MASK] = true;
    }

    /** Returns whether reassembly of the message has been started. It may have been abandoned since. */
    boolean isReassemblyBegun(int seq) {
        return reassemblyBegun[seq & MASK];
    }

    void markReassemblyBegun(int seq) {
        reassemblyBegun[seq & MASK] = true;
    }

    /** Clears the window and makes {@code seq} the newest number; 0 means none. */
    void restart(int seq) {
        clearSlots();
        newest = seq;
    }

    /** Moves the window back to {@code seq}, if that lies in it, and forgets the later numbers. */
    void rewind(int seq) {
        int age = (newest - seq) & SEQ_MASK;
        if (newest != 0 && age < SIZE) {
            clearSlotsAfter(seq, age);
            newest = seq;
        }
    }

    private void clearSlotsAfter(int seq, int count) {
        for (int slot = seq + 1; slot <= seq + count; slot++) {
            delivered[slot & MASK] = false;
            reassemblyBegun[slot & MASK] = false;
        }
    }

    private void clearSlots() {
        Arrays.fill(delivered, false);
        Arrays.fill(reassemblyBegun, false);
    }
}
