package org.quorate.services.cpg;

import org.jspecify.annotations.Nullable;

/**
 * The state of one cpg client. A client joins at most one group, and cannot join another after leaving it (spec 30
 * §3.2).
 */
public final class CpgConnection {
    enum State {
        UNJOINED(0),
        LEAVE_STARTED(1),
        JOIN_STARTED(2),
        JOIN_COMPLETED(3);

        final int number;

        State(int number) {
            this.number = number;
        }
    }

    final long number;
    final CpgListener listener;
    final byte[] messageHeader = new byte[CpgMulticastMessage.WHOLE_HEADER_BYTES];
    State state = State.UNJOINED;

    @Nullable
    GroupName group;

    int pid;
    boolean wantsTotemConfiguration;
    boolean gotTotemConfiguration;
    /** The number of configuration changes that were delivered to this client. */
    long transitions;
    /** The value of {@link #transitions} at the first fragment of the message that is being sent. */
    long transitionsAtFirstFragment;

    /** Whether the client has agreed to be evicted from this membership if it does not answer a probe (§3.9). */
    boolean isEvictable;
    /** Whether the client was evicted and has not joined since. Its messages are discarded. */
    boolean isEvicted;

    /** Whether the client has said in this membership that it reads bundles of acknowledgements (spec 60 §4.10). */
    boolean readsAckBundles;

    // These fields belong to the UnresponsiveClientDetector.
    boolean isProbed;
    int probingNodeId;
    long silentNanos;
    long measuredUntilNanos;

    CpgConnection(long number, CpgListener listener) {
        this.number = number;
        this.listener = listener;
    }

    /** Returns whether the node will evict this client if it does not answer a probe. */
    public boolean isEvictable() {
        return isEvictable;
    }

    /** Returns whether the client must send something soon, or else be evicted. */
    public boolean isProbed() {
        return isProbed;
    }

    /** Returns whether the client receives this group's events. As in corosync, it still does after its own leave. */
    boolean receives(GroupName other) {
        return isReceiving() && other.equals(group);
    }

    boolean isReceiving() {
        return state == State.JOIN_COMPLETED || state == State.LEAVE_STARTED;
    }

    @Override
    public String toString() {
        return "cpg#" + number;
    }
}
