package org.quorate.pmxcfs.cluster;

import org.quorate.client.VoteInfo;
import org.quorate.clusterfs.node.WriteQuorumRule;
import org.quorate.clusterfs.status.ClusterInformation;

/** Passes the client library's view of corosync's votes to {@link WriteQuorumRule#of}. */
final class VoteInfoConverter {
    private VoteInfoConverter() {}

    /**
     * Returns the rule for the reported votes.
     *
     * @param needsMajority whether writes need running file systems with a majority of the votes, and not only a
     *     quorate ring
     */
    static WriteQuorumRule rule(VoteInfo info, ClusterInformation cluster, boolean needsMajority) {
        int flags = 0;
        for (VoteInfo.Flag flag : info.flags()) {
            flags |= flag.bit();
        }
        return WriteQuorumRule.of(
                new WriteQuorumRule.Report(
                        flags, info.quorum(), info.highestExpected(), info.totalVotes(), info.deviceVotes()),
                cluster,
                needsMajority);
    }
}
