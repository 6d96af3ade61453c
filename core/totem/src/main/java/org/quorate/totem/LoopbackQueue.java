package org.quorate.totem;

/**
 * Queues this node's messages to itself, each of which is handled as a separate input. Single-node rings, the node's
 * own vote in a consensus, and the release of the representative's own token depend on them (spec 20 §4.1). The queue
 * is bounded: a handler adds only a few messages, and they are handled before the next input.
 */
final class LoopbackQueue {
    private static final int BOUND = 64;

    private final byte[][] messages = new byte[BOUND][0];
    private final int[] lengths = new int[BOUND];
    private int first;
    private int size;
    private int takenLength;

    boolean isEmpty() {
        return size == 0;
    }

    /** Adds a message, or returns false if the queue is full. */
    boolean add(byte[] buffer, int offset, int length) {
        if (size == BOUND - 1) {
            return false;
        }
        int slot = (first + size++) % BOUND;
        byte[] message = messages[slot];
        if (message.length < length) {
            message = new byte[Math.max(length, 600)];
            messages[slot] = message;
        }
        System.arraycopy(buffer, offset, message, 0, length);
        lengths[slot] = length;
        return true;
    }

    /** Removes and returns the oldest message. Its bytes stay valid until the queue wraps around to its slot. */
    byte[] takeFirst() {
        int slot = first;
        first = (first + 1) % BOUND;
        size--;
        takenLength = lengths[slot];
        return messages[slot];
    }

    /** Returns the length of the message that was removed last. */
    int takenLength() {
        return takenLength;
    }

    void clear() {
        size = 0;
    }
}
