package org.quorate.totem.queue;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A FIFO queue of messages that wait for the token. Callers are responsible for limiting its size. */
public final class SendQueue {
    private final MessageBufferPool pool;
    private @Nullable MessageBuffer[] ring = new MessageBuffer[64];
    private int first;
    private int size;
    private int weight;

    public SendQueue(MessageBufferPool pool) {
        this.pool = pool;
    }

    public int size() {
        return size;
    }

    /** Returns the sum of the messages' weights, in a unit that the callers choose. */
    public int weight() {
        return weight;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public void add(MessageBuffer message) {
        if (size == ring.length) {
            @Nullable MessageBuffer[] larger = Arrays.copyOf(ring, 2 * size);
            System.arraycopy(ring, 0, larger, size, first);
            Arrays.fill(larger, 0, first, null);
            ring = larger;
        }
        ring[(first + size++) & (ring.length - 1)] = message;
        weight += message.weight;
    }

    /** Removes and returns the oldest message, which the caller then owns. */
    public MessageBuffer remove() {
        MessageBuffer message = ring[first];
        if (size == 0 || message == null) {
            throw new IllegalStateException("nothing is queued");
        }
        ring[first] = null;
        first = (first + 1) & (ring.length - 1);
        size--;
        weight -= message.weight;
        return message;
    }

    public void clear() {
        while (size > 0) {
            pool.release(remove());
        }
    }
}
