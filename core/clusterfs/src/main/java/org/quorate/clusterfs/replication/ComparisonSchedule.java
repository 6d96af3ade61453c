package org.quorate.clusterfs.replication;

import java.util.regex.Pattern;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;

/**
 * Decides when a mixed group compares its checksums. Each comparison reads the whole tree and logs a line on every member, so they are
 * spaced, and HA's heartbeats alone cause few. All times are seconds of the monotonic clock.
 */
final class ComparisonSchedule {
    /** With a tick and {@link #MOST_STAGGER}, a difference is found within 9 s, however many changes follow. */
    private static final long GAP = 6;

    private static final long BURST = 2;
    private static final long ROUTINE_GAP = 120;
    private static final long IDLE_GAP = 3600;
    private static final long MOST_STAGGER = 2;

    /** The locks and files that HA's daemons write in every round, with their temporary names. */
    private static final Pattern ROUTINE =
            Pattern.compile("priv/lock/.*|(nodes/[^/]+/lrm_status|ha/manager_status|ha/crm_commands)(\\..*)?");

    private long due = Long.MAX_VALUE - MOST_STAGGER;
    private long nextOrdinary = Long.MIN_VALUE;
    private long nextUrgent = Long.MIN_VALUE;

    void applied(Operation operation, Result result, long now) {
        // Standby HA managers ask for the master's lock in every round, and an append is announced by a write that
        // fails.
        boolean isExpected = result.isOk() || operation instanceof Operation.SetMtime || result.errno() == Errno.EFBIG;
        if (isExpected && ROUTINE.matcher(operation.path().toString()).matches()) {
            due = Math.min(due, now + ROUTINE_GAP);
        } else if (isExpected) {
            due = Math.min(due, Math.max(now + BURST, nextOrdinary));
        } else if (now < nextOrdinary && due > now && now >= nextUrgent) {
            nextUrgent = now + ROUTINE_GAP;
            due = now;
        } else {
            due = Math.min(due, Math.max(now, nextOrdinary));
        }
    }

    /**
     * Returns whether this member should ask now. If its request is not delivered, it is due again later.
     *
     * @param rank the number of Quorate's members before this one, whose request would make this one's needless
     */
    boolean takeDue(long now, int rank) {
        if (now < due + Math.min(rank, MOST_STAGGER)) {
            return false;
        }
        due = now + GAP;
        nextOrdinary = due;
        return true;
    }

    /** Reports that the request of any member was delivered. */
    void compared(long now) {
        due = now + IDLE_GAP;
        nextOrdinary = now + GAP;
    }
}
