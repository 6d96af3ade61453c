package org.quorate.simulation;

import org.quorate.engine.PersistentNodeState;

/**
 * The state directory of one machine. A write is normally durable at once. A faulty disk either keeps it in a cache
 * that a crash empties, or rejects it.
 */
public final class SimulatedDisk {
    /** What happens to subsequent writes. */
    public enum Fault {
        /** Every write is durable. */
        NONE,
        /** Writes are reported as successful, but are lost in the next crash. */
        LOSING,
        /** The write in progress at the next crash leaves a file that cannot be read. */
        TEARING,
        /** Writes fail, so the process must exit. */
        FAILING
    }

    private PersistentNodeState written = PersistentNodeState.NEW;
    private PersistentNodeState durable = PersistentNodeState.NEW;
    private PersistentNodeState first = PersistentNodeState.NEW;
    private Fault fault = Fault.NONE;
    private boolean isTorn;

    /** Returns what a process that starts now would read. A torn ring id file counts as missing (spec 20 §6). */
    public PersistentNodeState read() {
        return written;
    }

    public Fault fault() {
        return fault;
    }

    /** Sets the fault, which takes effect with the next write. */
    public void setFault(Fault newFault) {
        fault = newFault;
        if (newFault == Fault.NONE) {
            durable = written;
            isTorn = false;
        }
    }

    /** Writes the state, and returns whether the disk reports success. */
    boolean write(PersistentNodeState state) {
        if (fault == Fault.FAILING) {
            return false;
        }
        written = state;
        if (fault == Fault.NONE) {
            durable = state;
        }
        isTorn = fault == Fault.TEARING;
        return true;
    }

    /**
     * Simulates a power failure.
     *
     * @return whether something was lost that had been reported as written
     */
    boolean crash() {
        if (isTorn) {
            isTorn = false;
            durable = new PersistentNodeState(0, written.expectedVotesTracking());
        }
        boolean isLost = !written.equals(durable);
        written = durable;
        return isLost;
    }

    /** Erases the whole state. */
    void lose() {
        written = PersistentNodeState.NEW;
        durable = PersistentNodeState.NEW;
    }

    /** Takes a backup of the current state for {@link #restore}. */
    void snapshot() {
        first = written;
    }

    /** Restores the last backup. */
    void restore() {
        written = first;
        durable = first;
    }
}
