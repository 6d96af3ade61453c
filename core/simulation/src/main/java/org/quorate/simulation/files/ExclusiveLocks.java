package org.quorate.simulation.files;

import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.files.TreeStateAncestry.TreeRevision;

/**
 * Checks that a lock has only one holder (spec 60 §2.6). From the acknowledgement of its mkdir until its holder starts
 * the rmdir, no other mkdir of it succeeds. No worker holds a lock for the 120 s after which it may be taken away.
 *
 * <p>This is checked whenever a lock is taken. The exceptions are those of {@link SingleHistory}: a lock in a tree
 * that loses such a merge is lost, and its holder's rmdir can remove the directory of the next holder.
 */
final class ExclusiveLocks {
    private ExclusiveLocks() {}

    /** Returns null if nobody else holds the lock that has just been taken. */
    static @Nullable InvariantViolation violation(FileSystemSimulation all, LockHoldPeriod holding) {
        for (LockHoldPeriod before : all.locks()) {
            if (before.lock().equals(holding.lock())
                    && holding.fromNanos() < before.endNanos()
                    && !all.history()
                            .haveDiverged(
                                    holding.taken().point(), before.taken().point())
                    && !wasRemovedByHolderOfLostLock(all, before)) {
                return new InvariantViolation(
                        "ExclusiveLocks",
                        holding.lock() + " was held through node " + before.nodeId() + " since "
                                + before.fromNanos() / 1_000_000 + " ms when it was taken: " + holding.taken());
            }
        }
        return null;
    }

    private static boolean wasRemovedByHolderOfLostLock(FileSystemSimulation all, LockHoldPeriod holding) {
        TreeRevision taken = holding.taken().point();
        return all.locks().stream()
                .filter(lost -> lost.lock().equals(holding.lock())
                        && all.history().haveDiverged(lost.taken().point(), taken))
                .anyMatch(lost -> all.acknowledgements().stream()
                        .anyMatch(release -> release.askedNanos() == lost.endNanos()
                                && release.what().equals("rmdir " + lost.lock())
                                && release.point().comesFrom(taken)));
    }
}
