package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;

/**
 * A minority never accepts a write (docs/operating/guarantees.md). The process that acknowledges one takes itself for quorate, and its engine really was
 * quorate when it delivered the write or an acknowledgement of it. If file systems need a majority by themselves, the group has one.
 */
final class MajorityWrites {
    private MajorityWrites() {}

    /** What was found; null if nothing. */
    static @Nullable InvariantViolation violation(FileSystems all, Acknowledgement write, FileSystemProcess process) {
        if (!process.isQuorate() || process.quorateDeliveryNanos() < write.askedNanos()) {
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
