package org.quorate.services.cpg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;

/**
 * Covers join lists that arrive in a later round than the one they were made for: a list that is queued while the ring
 * changes is sent in the next ring. A nonexistent member used to stay in its group forever (found by seed 20000148 of
 * the long random runs).
 */
class JoinListRoundsTest {
    private static final GroupName G = GroupName.of("G");
    private static final int[] NODES_4_5 = {4, 5};

    private final SingleNodeCpgFixture node = new SingleNodeCpgFixture();
    private final CpgService cpg = node.service;

    private void tellJoinList(int node, int... pids) {
        List<CpgJoinListMessage.Entry> entries = Arrays.stream(pids)
                .mapToObj(pid -> new CpgJoinListMessage.Entry(pid, G))
                .toList();
        this.node.tell(node, CpgJoinListMessage.FUNCTION, new CpgJoinListMessage(entries).encode());
    }

    @Test
    void aRoundThatEndedBeforeThisServiceLeavesNothing() {
        cpg.syncInit(SingleNodeCpgFixture.ALONE, NODES_4_5, new RingId(4, 8));
        tellJoinList(4, 1004);
        // The next ring arrives while another service is being synchronised, so this one is not notified that the round
        // was aborted.

        cpg.syncInit(SingleNodeCpgFixture.ALONE, SingleNodeCpgFixture.ALONE, new RingId(5, 12));
        node.tellDownList(5);
        cpg.syncActivate();

        assertThat(cpg.membership(G)).isEmpty();
    }

    @Test
    void aListFromTheQueueIsReplacedByWhatTheNodeTellsNow() {
        cpg.syncInit(SingleNodeCpgFixture.ALONE, NODES_4_5, new RingId(4, 8));
        tellJoinList(4, 1004, 2004);
        node.tellDownList(4);
        tellJoinList(4, 2004);
        node.tellDownList(5);
        cpg.syncActivate();

        assertThat(cpg.membership(G)).extracting(CpgMember::pid).containsExactly(2004);
    }

    @Test
    void aListFromTheQueueIsForgottenIfTheNodeHasNoProcessesNow() {
        cpg.syncInit(SingleNodeCpgFixture.ALONE, NODES_4_5, new RingId(4, 8));
        tellJoinList(4, 1004);
        node.tellDownList(4);
        node.tellDownList(5);
        cpg.syncActivate();

        assertThat(cpg.membership(G)).isEmpty();
    }

    /**
     * In simulation, a cluster file system waited forever: its node had been in a single-node ring in between, and was
     * not notified that the others had left and rejoined.
     */
    @Test
    void whoWasAwayInARingThatDidNotSynchronizeHasLeftAndJoined() {
        List<String> heard = new ArrayList<>();
        CpgConnection client = cpg.connect(new MembershipListener(heard));
        assertThat(cpg.join(client, G, 2005, 0)).isEqualTo(StatusCode.OK);
        node.tell(SingleNodeCpgFixture.NODE, CpgJoinLeaveMessage.JOIN_FUNCTION, node.sent.getFirst());
        cpg.syncInit(SingleNodeCpgFixture.ALONE, NODES_4_5, new RingId(4, 8));
        tellAllJoinLists();
        cpg.syncActivate();
        assertThat(heard).last().isEqualTo("[1004, 2005] left [] joined [1004]");

        cpg.syncInit(SingleNodeCpgFixture.ALONE, SingleNodeCpgFixture.ALONE, new RingId(5, 12));
        cpg.syncAbort();
        cpg.syncInit(SingleNodeCpgFixture.ALONE, NODES_4_5, new RingId(4, 16));
        cpg.syncAbort();
        cpg.syncInit(NODES_4_5, NODES_4_5, new RingId(4, 20));
        tellAllJoinLists();
        cpg.syncActivate();

        assertThat(heard)
                .endsWith("[2005] left [1004] joined []", "[1004, 2005] left [] joined [1004]")
                .hasSize(4);
    }

    private void tellAllJoinLists() {
        node.tellDownList(4);
        tellJoinList(4, 1004);
        node.tellDownList(5);
        tellJoinList(5, 2005);
    }

    private static final class MembershipListener extends NoOpCpgListener {
        private final List<String> heard;

        MembershipListener(List<String> heard) {
            this.heard = heard;
        }

        @Override
        public void onConfigurationChange(
                GroupName group, List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined) {
            heard.add("%s left %s joined %s".formatted(pids(members), pids(left), pids(joined)));
        }

        private static List<Integer> pids(List<CpgMember> members) {
            return members.stream().map(CpgMember::pid).toList();
        }
    }
}
