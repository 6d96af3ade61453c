package org.quorate.base.wire;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Puts long messages of a group together for one receiver (spec 30 §3.7, spec 40 §15.5): one at a time for each sending process, whose fragments
 * may come between those of others. Memory grows with what really comes, whatever length a sender announces. Belongs to one thread.
 */
public final class FragmentAssembly {
    /** Type of the fragment that begins a message. */
    public static final int FIRST = 1;
    /** Type of a fragment between the first and the last. */
    public static final int CONTINUED = 2;
    /** Type of the fragment that ends a message. */
    public static final int LAST = 3;

    /** What a begun message costs beside its bytes, so that empty ones are bounded, too. */
    private static final int OVERHEAD_BYTES = 128;

    /** The memory that assemblies of one thread have together. While a message grows it takes up to twice its length. */
    public static final class Budget {
        private final long limitBytes;
        private long usedBytes;

        public Budget(long limitBytes) {
            this.limitBytes = limitBytes;
        }
    }

    /** A fragment does not fit the budget. Unless it is added again the receiver has missed a message, and must not go on. */
    public static final class FullException extends Exception {
        private static final long serialVersionUID = 1L;

        private FullException(Budget budget) {
            super("long messages that are not complete yet need more than " + (budget.limitBytes >> 20) + " MiB");
        }
    }

    private record Sender(int nodeId, int pid) {}

    private static final class Begun {
        final int totalLength;
        byte[] content = {};
        int filled;

        Begun(int totalLength) {
            this.totalLength = totalLength;
        }
    }

    private final Budget budget;
    private final Map<Sender, Begun> begun = new HashMap<>();
    private long heldBytes;

    public FragmentAssembly(Budget budget) {
        this.budget = budget;
    }

    /**
     * Takes one fragment. A message without its beginning, or of another length than announced, is left out.
     *
     * @param totalLength of the whole message in bytes
     * @return the whole message if this was its last fragment, else {@code null}
     */
    public byte @Nullable [] add(int nodeId, int pid, int totalLength, int type, byte[] buffer, int offset, int length)
            throws FullException {
        Sender sender = new Sender(nodeId, pid);
        if (type == FIRST) {
            forget(nodeId, pid);
            take(OVERHEAD_BYTES);
            begun.put(sender, new Begun(totalLength));
        }
        Begun message = begun.get(sender);
        if (message == null || length > message.totalLength - message.filled) {
            forget(nodeId, pid);
            return null;
        }
        makeRoom(message, message.filled + length);
        System.arraycopy(buffer, offset, message.content, message.filled, length);
        message.filled += length;
        if (type != LAST) {
            return null;
        }
        forget(nodeId, pid);
        return message.filled == message.totalLength ? message.content : null;
    }

    private void makeRoom(Begun message, int needed) throws FullException {
        int before = message.content.length;
        if (needed > before) {
            int capacity = Math.clamp(2L * before, needed, message.totalLength);
            take(capacity);
            message.content = Arrays.copyOf(message.content, capacity);
            giveBack(before);
        }
    }

    /** Drops what a process had begun: it has left the group. */
    public void forget(int nodeId, int pid) {
        Begun message = begun.remove(new Sender(nodeId, pid));
        if (message != null) {
            giveBack((long) OVERHEAD_BYTES + message.content.length);
        }
    }

    /** Drops everything: the receiver has left the group. */
    public void clear() {
        begun.clear();
        giveBack(heldBytes);
    }

    /** Its part of the budget. */
    public long heldBytes() {
        return heldBytes;
    }

    private void take(long bytes) throws FullException {
        if (bytes > budget.limitBytes - budget.usedBytes) {
            throw new FullException(budget);
        }
        budget.usedBytes += bytes;
        heldBytes += bytes;
    }

    private void giveBack(long bytes) {
        budget.usedBytes -= bytes;
        heldBytes -= bytes;
    }
}
