package org.quorate.simulation;

import org.quorate.engine.StoredState;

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

    private StoredState written = StoredState.NEW;
    private StoredState durable = StoredState.NEW;
    private StoredState first = StoredState.NEW;
    private Fault fault = Fault.NONE;
    private boolean isTorn;

    /** Returns what a process that starts now would read. A torn ring id file counts as missing (spec 20 §6). */
    public StoredState read() {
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
    boolean write(StoredState state) {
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
            durable = new StoredState(0, written.expectedVotesTracking());
        }
        boolean isLost = !written.equals(durable);
        written = durable;
        return isLost;
    }

    /** Erases the whole state. */
    void lose() {
        written = StoredState.NEW;
        durable = StoredState.NEW;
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
