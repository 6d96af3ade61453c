package org.quorate.services.report;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.VotequorumFlag;
import org.quorate.services.votequorum.VotequorumInfo;

/**
 * The vote count as one node sees it.
 *
 * @param quorum the number of votes needed
 * @param flags the flags, in any order
 * @param device the quorum device that is registered on this node or another member, or {@code null} if none is known;
 *     the flags show whether it is registered on this node
 */
public record VoteSummary(
        int expected,
        int highestExpected,
        int total,
        int quorum,
        Set<QuorumFlag> flags,
        @Nullable Device device) {
    public VoteSummary {
        flags = Set.copyOf(flags);
    }

    /**
     * The quorum device as this node knows it.
     *
     * @param votes the votes that it can add
     * @param casting whether those votes currently count
     */
    public record Device(String name, int votes, boolean casting) {}

    /** Creates the summary from the queried node's information about itself. */
    public static VoteSummary of(VotequorumInfo local) {
        boolean known = local.has(VotequorumFlag.QDEVICE_REGISTERED)
                || !local.qdeviceName().isEmpty();
        Device device = known
                ? new Device(local.qdeviceName(), local.qdeviceVotes(), local.has(VotequorumFlag.QDEVICE_CAST_VOTE))
                : null;
        return new VoteSummary(
                local.expectedVotes(),
                local.highestExpected(),
                local.totalVotes(),
                local.quorum(),
                QuorumFlag.of(local),
                device);
    }
}
