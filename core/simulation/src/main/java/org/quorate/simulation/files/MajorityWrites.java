package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that a minority never accepts a write (docs/internals/filesystem-guarantees.md#quorum-and-commits). The process that acknowledges a write
 * believes that it is quorate, and its engine really was quorate when it delivered the write or an acknowledgement of
 * it. If the file systems require a majority of their own, the group has one.
 */
final class MajorityWrites {
    private MajorityWrites() {}

    /** Returns the violation, or null if there is none. */
    static @Nullable InvariantViolation violation(
            FileSystemSimulation all, WriteAcknowledgement write, SimulatedPmxcfsProcess process) {
        if (!process.isQuorate() || process.groups().quorateDeliveryNanos() < write.askedNanos()) {
            return new InvariantViolation("MajorityWrites", "a write was acknowledged without quorum: " + write);
        }
        if (process.needsMajority() && !all.isMajority(process.members())) {
            return new InvariantViolation(
                    "MajorityWrites",
                    "a write was acknowledged although only " + process.members() + " are in the group: " + write);
        }
        return null;
    }
}
