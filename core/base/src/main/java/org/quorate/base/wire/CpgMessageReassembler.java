package org.quorate.base.wire;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles fragmented CPG messages for one receiver (spec 30 §3.7, spec 40 §15.5). Each sending process has at most
 * one incomplete message, and the fragments of different senders may be interleaved. Memory use grows with the bytes
 * actually received, whatever length a sender announces. This class is not thread-safe.
 */
public final class CpgMessageReassembler {
    /** The type of the first fragment of a message. */
    public static final int FIRST = 1;
    /** The type of a fragment between the first and the last. */
    public static final int CONTINUED = 2;
    /** The type of the last fragment of a message. */
    public static final int LAST = 3;

    /**
     * The bytes charged for an incomplete message on top of its content, so that the number of empty ones is bounded
     * too.
     */
    private static final int OVERHEAD_BYTES = 128;

    /**
     * The memory limit that all reassemblers of one thread share. While a message grows, it takes up to twice its
     * length.
     */
    public static final class MemoryBudget {
        private final long limitBytes;
        private long usedBytes;

        public MemoryBudget(long limitBytes) {
            this.limitBytes = limitBytes;
        }
    }

    /**
     * Signals that a fragment exceeds the budget. Unless the fragment is added again, the receiver has missed a message
     * and must not continue.
     */
    public static final class BudgetExceededException extends Exception {
        private static final long serialVersionUID = 1L;

        private BudgetExceededException(MemoryBudget budget) {
            super("partially received large messages need more than " + (budget.limitBytes >> 20) + " MiB");
        }
    }

    private record Sender(int nodeId, int pid) {}

    private static final class PartialMessage {
        final int totalLength;
        byte[] content = {};
        int filled;

        PartialMessage(int totalLength) {
            this.totalLength = totalLength;
        }
    }

    private final MemoryBudget budget;
    private final Map<Sender, PartialMessage> begun = new HashMap<>();
    private long heldBytes;

    public CpgMessageReassembler(MemoryBudget budget) {
        this.budget = budget;
    }

    /**
     * Adds one fragment. A message is discarded if its first fragment is missing or its length differs from the
     * announced one.
     *
     * @param totalLength the length of the whole message, in bytes
     * @return the whole message if this was its last fragment, otherwise {@code null}
     */
    public byte @Nullable [] add(int nodeId, int pid, int totalLength, int type, byte[] buffer, int offset, int length)
            throws BudgetExceededException {
        Sender sender = new Sender(nodeId, pid);
        if (type == FIRST) {
            forget(nodeId, pid);
            take(OVERHEAD_BYTES);
            begun.put(sender, new PartialMessage(totalLength));
        }
        PartialMessage message = begun.get(sender);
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

    private void makeRoom(PartialMessage message, int needed) throws BudgetExceededException {
        int before = message.content.length;
        if (needed > before) {
            int capacity = Math.clamp(2L * before, needed, message.totalLength);
            take(capacity);
            message.content = Arrays.copyOf(message.content, capacity);
            giveBack(before);
        }
    }

    /** Discards the incomplete message of a process that has left the group. */
    public void forget(int nodeId, int pid) {
        PartialMessage message = begun.remove(new Sender(nodeId, pid));
        if (message != null) {
            giveBack((long) OVERHEAD_BYTES + message.content.length);
        }
    }

    /** Discards all incomplete messages, because the receiver has left the group. */
    public void clear() {
        begun.clear();
        giveBack(heldBytes);
    }

    /** Returns how many bytes of the budget this reassembler uses. */
    public long heldBytes() {
        return heldBytes;
    }

    private void take(long bytes) throws BudgetExceededException {
        if (bytes > budget.limitBytes - budget.usedBytes) {
            throw new BudgetExceededException(budget);
        }
        budget.usedBytes += bytes;
        heldBytes += bytes;
    }

    private void giveBack(long bytes) {
        budget.usedBytes -= bytes;
        heldBytes -= bytes;
    }
}
