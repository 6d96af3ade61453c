package org.quorate.simulation.files;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that the database always holds the visible tree, so that a killed process restarts with the tree that it had
 * (spec 60 §3.3, §3.4). Everything that a running node has written must be loadable.
 */
final class StoredTree {
    private StoredTree() {}

    /** Returns the violation, or null if there is none. */
    static @Nullable InvariantViolation violation(SimulatedFileSystem machine, SimulatedPmxcfsProcess process) {
        Tree stored;
        try {
            stored = machine.store().read();
        } catch (DamagedTreeException damaged) {
            return cannotBeLoaded(machine, String.valueOf(damaged.getMessage()));
        }
        List<Entry> visible = process.tree().entries();
        for (Entry entry : visible) {
            Entry other = stored.byInode(entry.inode());
            if (!entry.equals(other)) {
                return violation(machine, entry + " is visible, but " + other + " is stored");
            }
        }
        if (stored.entries().size() != visible.size()) {
            return violation(
                    machine,
                    stored.entries().stream()
                                    .filter(entry -> process.tree().byInode(entry.inode()) == null)
                                    .toList()
                            + " is stored but not visible");
        }
        return null;
    }

    /** Returns the violation for a process that could not start. */
    static InvariantViolation cannotBeLoaded(SimulatedFileSystem machine, String reason) {
        return violation(machine, "the database cannot be loaded: " + reason);
    }

    private static InvariantViolation violation(SimulatedFileSystem machine, String text) {
        return new InvariantViolation("StoredTree", "node " + machine.node().nodeId() + ": " + text);
    }
}
