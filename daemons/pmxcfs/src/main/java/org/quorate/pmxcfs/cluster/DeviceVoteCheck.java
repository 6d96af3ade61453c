package org.quorate.pmxcfs.cluster;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.VoteInfo;

/**
 * Keeps messages from overtaking the news that the QDevice's vote is lost. The ring stays the same then, so nothing in
 * the group's events marks the loss. While quorum depends on that vote, each batch therefore costs a query.
 */
final class DeviceVoteCheck {
    private static final long PAUSE_NANOS = 10_000_000L;

    /** Asks corosync; null unless the owner thread has been told of a quorum that depends on the QDevice. */
    private volatile @Nullable Supplier<VoteInfo> query;

    static boolean isNeeded(VoteInfo votes) {
        int cast = votes.flags().contains(VoteInfo.Flag.DEVICE_CAST_VOTE) ? votes.deviceVotes() : 0;
        return votes.deviceVotes() > 0 && votes.totalVotes() - cast < votes.quorum();
    }

    /** Begins the checks. It is called before the verdict that needs them is passed on. */
    void begin(Supplier<VoteInfo> votes) {
        query = votes;
    }

    /** Ends the checks. It is called after a verdict that needs none has been passed on. */
    void end() {
        query = null;
    }

    /**
     * Returns when corosync confirms the quorum, when its loss has been passed on, or when the messages are obsolete.
     *
     * @throws org.quorate.client.ClusterException if corosync cannot be asked
     */
    void await(BooleanSupplier isObsolete) {
        while (!isObsolete.getAsBoolean() && !isVerdictValid()) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private boolean isVerdictValid() {
        Supplier<VoteInfo> votes = query;
        try {
            return votes == null || votes.get().flags().contains(VoteInfo.Flag.QUORATE);
        } catch (ClusterTimeoutException ringIsSynchronizing) {
            return false;
        }
    }
}
