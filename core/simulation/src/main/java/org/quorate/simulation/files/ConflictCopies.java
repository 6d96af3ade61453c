package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/** Checks that a merge keeps a copy of a tree exactly if it discards changes of it (docs/reference/conflicts.md#the-copies). */
final class ConflictCopies {
    private ConflictCopies() {}

    /**
     * Checks the replacement of the tree that a process still shows. Returns the violation, or null if there is none.
     * A tree with no more entries than that of a new node needs no copy. If a power loss has erased the record of a
     * recovery, nothing shows on which side of it a tree was written, so a copy is the only safe choice.
     */
    static @Nullable InvariantViolation violation(
            FileSystemSimulation all,
            SimulatedPmxcfsProcess process,
            TreeRevision own,
            TreeRevision taken,
            boolean hasCopy) {
        boolean discards = !taken.comesFrom(own);
        boolean isUndecidable =
                all.machines().stream().anyMatch(machine -> machine.history().hasLostLineage());
        if (discards == hasCopy || (discards ? !process.tree().index().hasOwnEntries() : isUndecidable)) {
            return null;
        }
        return new InvariantViolation(
                "ConflictCopies",
                "node %d has kept %s copy of its version %d, although the leader's version %d %s it"
                        .formatted(
                                process.nodeId(),
                                hasCopy ? "a" : "no",
                                own.version(),
                                taken.version(),
                                discards ? "lacks" : "includes"));
    }
}
