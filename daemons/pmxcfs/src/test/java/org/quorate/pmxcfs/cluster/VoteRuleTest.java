package org.quorate.pmxcfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.client.VoteInfo;
import org.quorate.clusterfs.commit.WriteAuthority;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.node.WriteQuorumRule;
import org.quorate.clusterfs.status.ClusterInformation;

/** Tests which members are enough to write. */
class VoteRuleTest {
    private static final ClusterInformation CLUSTER = new ClusterInformation(
            "c",
            1,
            List.of(
                    new ClusterInformation.Node("a", 1, 3),
                    new ClusterInformation.Node("b", 2, 1),
                    new ClusterInformation.Node("c", 3, 1)));

    private static VoteInfo info(VoteInfo.Flag... flags) {
        return new VoteInfo(1, VoteInfo.State.MEMBER, 3, 5, 5, 5, 3, Set.of(flags), 0, "");
    }

    private static List<CpgProcessId> members(int... nodes) {
        return Arrays.stream(nodes).mapToObj(node -> new CpgProcessId(node, 7)).toList();
    }

    @Test
    void hugeVotesDoNotOverflow() {
        assertThat(new WriteQuorumRule(2, Map.of(1, Integer.MAX_VALUE, 2, 1)).holdsWith(members(1, 2)))
                .isTrue();
    }

    @Test
    void votesCount() {
        WriteQuorumRule rule =
                VoteInfoConverter.rule(info(VoteInfo.Flag.QUORATE, VoteInfo.Flag.WAIT_FOR_ALL), CLUSTER, true);
        assertThat(rule.holdsWith(members(1))).isTrue();
        assertThat(rule.holdsWith(members(2, 3))).isFalse();
        assertThat(rule.holdsWith(List.of(new CpgProcessId(2, 1), new CpgProcessId(2, 2), new CpgProcessId(2, 3))))
                .as("a node counts once")
                .isFalse();
        assertThat(new WriteQuorumRule(2, Map.of()).holdsWith(members(8, 9))).isTrue();
    }

    @Test
    void whereTheyDoNotDecideAnyMembersWillDo() {
        assertThat(VoteInfoConverter.rule(info(VoteInfo.Flag.TWO_NODE), CLUSTER, true)
                        .holdsWith(members(2)))
                .isTrue();
        assertThat(VoteInfoConverter.rule(info(VoteInfo.Flag.DEVICE_REGISTERED), CLUSTER, true)
                        .holdsWith(members(3)))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "TWO_NODE, 0, false",
        "QUORATE, 3, true",
        "WAIT_FOR_ALL, 3, true",
        "LAST_MAN_STANDING, 0, false",
        "AUTO_TIE_BREAKER, 0, false",
        "ALLOW_DOWNSCALE, 3, false",
        "DEVICE_REGISTERED, 0, true",
        "DEVICE_ALIVE, 3, true",
        "DEVICE_CAST_VOTE, 3, true",
        "DEVICE_MASTER_WINS, 3, false"
    })
    void eachFlagHasItsMeaning(VoteInfo.Flag flag, int needed, boolean needsMajority) {
        WriteQuorumRule rule = VoteInfoConverter.rule(info(flag), CLUSTER, true);
        assertThat(rule.needed()).isEqualTo(needed);
        assertThat(rule.count().needsMajority()).isEqualTo(needsMajority);
    }

    private static WriteQuorumRule counted(int expected, int present, int device, VoteInfo.Flag... flags) {
        VoteInfo info =
                new VoteInfo(1, VoteInfo.State.MEMBER, 1, expected, expected, present, 1, Set.of(flags), device, "");
        return VoteInfoConverter.rule(info, CLUSTER, false);
    }

    @Test
    void loweredVotesAreNoRealQuorum() {
        assertThat(counted(1, 1, 0).authority(members(2))).isEqualTo(WriteAuthority.FORCED);
        assertThat(counted(3, 3, 0).authority(members(1)))
                .as("a majority needs no lowered votes")
                .isEqualTo(WriteAuthority.MAJORITY);
        assertThat(counted(5, 5, 0).authority(members(2)))
                .as("the other nodes run no file system")
                .isEqualTo(WriteAuthority.QUORUM);
        assertThat(counted(9, 5, 4).authority(members(2))).as("with a QDevice").isEqualTo(WriteAuthority.QUORUM);
        assertThat(counted(1, 1, 4).authority(members(2)))
                .as("without the QDevice's vote")
                .isEqualTo(WriteAuthority.FORCED);
        assertThat(counted(2, 2, 0, VoteInfo.Flag.LAST_MAN_STANDING).authority(members(2, 3)))
                .isEqualTo(WriteAuthority.FORCED);
        assertThat(counted(3, 3, 4).authority(members(1)))
                .as("most of the nodes, but the others may have the QDevice's votes")
                .isEqualTo(WriteAuthority.FORCED);
    }

    @Test
    void aMajorityOfTheNodesIsNotInEveryQuorumIfTheRestCanBeQuorate() {
        assertThat(counted(5, 5, 0).isInEveryQuorum(members(1))).isTrue();
        assertThat(counted(5, 5, 0).isInEveryQuorum(members(2, 3, 9))).isFalse();
        assertThat(counted(6, 6, 1).isInEveryQuorum(members(1))).isFalse();
        assertThat(counted(6, 6, 1).isInEveryQuorum(members(1, 2))).isTrue();
        assertThat(counted(7, 7, 2).isInEveryQuorum(members(1, 2)))
                .as("a restarted node expects 5 votes, and has 3 with the QDevice")
                .isFalse();
        assertThat(counted(5, 5, 0, VoteInfo.Flag.AUTO_TIE_BREAKER).isInEveryQuorum(members(1, 2)))
                .isFalse();
    }
}
