package org.quorate.totem.queue;

/**
 * One complete totem message in pooled memory. It has a single owner: a queue, or the code that moves it between two
 * queues.
 */
public final class MessageBuffer {
    public final byte[] bytes;

    /** The offset at which the message begins. */
    public int offset;

    /** The length of the message, in bytes. */
    public int length;

    /** The share of a send queue that the message occupies while it waits there; see {@link SendQueue#weight}. */
    public int weight;

    MessageBuffer(int capacity) {
        bytes = new byte[capacity];
    }
}
