package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;

/**
 * A minority never accepts a write (docs/cluster-filesystem.md, "Without quorum"): who acknowledges one is quorate, and, if file systems
 * need a majority by themselves, in its group are nodes with a majority of all votes.
 */
final class MajorityWrites {
    private MajorityWrites() {}

    /** What was found; null if nothing. */
    static @Nullable InvariantViolation violation(FileSystems all, Acknowledgement write, FileSystemProcess process) {
        if (!process.isQuorate()) {
            return new InvariantViolation(
                    "MajorityWrites", "somebody was told that it is done without quorum: " + write);
        }
        if (process.needsMajority() && !all.isMajority(process.members())) {
            return new InvariantViolation(
                    "MajorityWrites",
                    "somebody was told that it is done though only " + process.members() + " are in the group: "
                            + write);
        }
        return null;
    }
}
