package org.quorate.services.cpg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;

/**
 * Covers a process that exits between its node's join list and the end of the synchronisation. The list used to
 * resurrect it, so that it stayed in its group forever on all nodes but its own (found by seed 72002513 of the long
 * random runs).
 */
class ProcessExitDuringSyncTest {
    private static final GroupName G = GroupName.of("G");
    private static final int[] NODES_4_5 = {4, 5};
    private static final int[] NODES_4_5_6 = {4, 5, 6};
    private static final byte[] END_OF_1004 = end(1004);

    private final SingleNodeCpgFixture node = new SingleNodeCpgFixture();
    private final CpgService cpg = node.service;

    private static byte[] end(int pid) {
        return new CpgJoinLeaveMessage(G, pid, CpgChangeReason.PROCESS_DOWN).encode(CpgJoinLeaveMessage.LEAVE_FUNCTION);
    }

    private void tellJoinList(int from, int... pids) {
        List<CpgJoinListMessage.Entry> entries = Arrays.stream(pids)
                .mapToObj(pid -> new CpgJoinListMessage.Entry(pid, G))
                .toList();
        node.tell(from, CpgJoinListMessage.FUNCTION, new CpgJoinListMessage(entries).encode());
    }

    private void tellEnd() {
        node.tell(4, CpgJoinLeaveMessage.LEAVE_FUNCTION, END_OF_1004);
    }

    private void beginRound() {
        cpg.syncInit(SingleNodeCpgFixture.ALONE, NODES_4_5, new RingId(4, 8));
        node.tellDownList(4);
    }

    private void endRound() {
        node.tellDownList(5);
        cpg.syncActivate();
    }

    private List<Integer> pids() {
        return cpg.membership(G).stream().map(CpgMember::pid).toList();
    }

    @Test
    void theListFromBeforeItDoesNotBringItBack() {
        beginRound();
        tellJoinList(4, 1004, 2004);
        tellEnd();
        endRound();

        assertThat(pids()).containsExactly(2004);
    }

    @Test
    void aListThatWasMadeBeforeTheEndAndComesAfterItDoesNotEither() {
        beginRound();
        tellEnd();
        tellJoinList(4, 1004, 2004);
        endRound();

        assertThat(pids()).containsExactly(2004);
    }

    @Test
    void oneThatJoinsAgainStays() {
        beginRound();
        tellJoinList(4, 1004);
        tellEnd();
        node.tell(
                4,
                CpgJoinLeaveMessage.JOIN_FUNCTION,
                new CpgJoinLeaveMessage(G, 1004, CpgChangeReason.JOIN).encode(CpgJoinLeaveMessage.JOIN_FUNCTION));
        endRound();

        assertThat(pids()).containsExactly(1004);
    }

    @Test
    void itIsForgottenWithTheRound() {
        beginRound();
        tellEnd();
        cpg.syncAbort();
        cpg.syncInit(SingleNodeCpgFixture.ALONE, NODES_4_5_6, new RingId(4, 12));
        tellJoinList(4, 1004);
        endRound();

        assertThat(pids()).containsExactly(1004);
    }

    @Test
    void whatEndedInARingThatIsSynchronisedIsNoMatterOfTheNext() {
        beginRound();
        tellJoinList(4, 1004);
        endRound();
        tellEnd();
        assertThat(pids()).isEmpty();

        cpg.syncInit(NODES_4_5, NODES_4_5_6, new RingId(4, 12));
        tellJoinList(4, 1004);
        endRound();
        assertThat(pids()).containsExactly(1004);
    }

    /**
     * The corosync nodes in the ring have resurrected the process, so its exit is announced again after all join lists.
     */
    @Test
    void itsNodeTellsOfItsEndOnceMore() {
        CpgConnection client = cpg.connect(new NoOpCpgListener());
        cpg.join(client, G, 1005, 0);
        node.tell(SingleNodeCpgFixture.NODE, CpgJoinLeaveMessage.JOIN_FUNCTION, node.sent.getLast());
        beginRound();
        node.tellDownList(SingleNodeCpgFixture.NODE);
        tellJoinList(SingleNodeCpgFixture.NODE, 1005);
        cpg.disconnect(client);
        byte[] end = node.sent.getLast();
        node.tell(SingleNodeCpgFixture.NODE, CpgJoinLeaveMessage.LEAVE_FUNCTION, end);
        node.sent.clear();
        cpg.syncActivate();

        assertThat(pids()).isEmpty();
        assertThat(node.sent).containsExactly(end);
    }
}
