package org.quorate.simulation.invariant;

import org.quorate.simulation.SimulatedDisk;

/**
 * Checks that no node exits unexpectedly. A node exits when one of its internal invariants is broken
 * (docs/internals/architecture.md, Errors). In a simulation, the only valid reasons to exit are a clean shutdown and a
 * disk that fails to store the node's state (spec 50 §2.1).
 */
final class NoUnexpectedExit extends Invariant {
    @Override
    void onExit(NodeIncarnation process, int status, String where) {
        boolean isDiskBroken = process.node().disk().fault() == SimulatedDisk.Fault.FAILING;
        if (status != 0 && !isDiskBroken) {
            violated(process + " exits with status " + status + (where.isEmpty() ? "" : " at " + where)
                    + "; run it again with 'log' to see why");
        }
    }
}
