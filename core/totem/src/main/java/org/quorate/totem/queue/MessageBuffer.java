package org.quorate.totem.queue;

/** One whole totem message in pooled memory. It has one owner: a queue, or the code between two queues. */
public final class MessageBuffer {
    public final byte[] bytes;

    /** Where the message begins. */
    public int offset;

    /** Bytes of the message. */
    public int length;

    /** How much of a send queue it takes while it waits there; see {@link SendQueue#weight}. */
    public int weight;

    MessageBuffer(int capacity) {
        bytes = new byte[capacity];
    }
}
