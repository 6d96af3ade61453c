package org.quorate.pmxcfs.cluster;

import java.util.Set;
import org.quorate.client.VoteInfo;
import org.quorate.clusterfs.node.VoteRule;
import org.quorate.clusterfs.status.ClusterInformation;

/** What the cluster engine's count of votes means for writing. */
final class EngineVotes {
    /** With these, what is quorate is more than arithmetic of the members. */
    private static final Set<VoteInfo.Flag> MORE_THAN_ARITHMETIC = Set.of(
            VoteInfo.Flag.TWO_NODE,
            VoteInfo.Flag.LAST_MAN_STANDING,
            VoteInfo.Flag.AUTO_TIE_BREAKER,
            VoteInfo.Flag.DEVICE_REGISTERED);

    /** With these, a partition can be quorate without a majority of the configured votes. */
    private static final Set<VoteInfo.Flag> WITHOUT_MAJORITY = Set.of(
            VoteInfo.Flag.TWO_NODE,
            VoteInfo.Flag.LAST_MAN_STANDING,
            VoteInfo.Flag.ALLOW_DOWNSCALE,
            VoteInfo.Flag.AUTO_TIE_BREAKER,
            VoteInfo.Flag.DEVICE_MASTER_WINS);

    private EngineVotes() {}

    /** @param needsMajority whether writes need running file systems with a majority of the votes, and not only a quorate ring */
    static VoteRule rule(VoteInfo info, ClusterInformation cluster, boolean needsMajority) {
        VoteRule rule = needsMajority && info.flags().stream().noneMatch(MORE_THAN_ARITHMETIC::contains)
                ? VoteRule.majority(info.quorum(), cluster)
                : VoteRule.ofRing(cluster);
        return rule.counted(new VoteRule.Count(
                info.highestExpected(),
                info.totalVotes(),
                info.deviceVotes(),
                info.flags().stream().noneMatch(WITHOUT_MAJORITY::contains)));
    }
}
