package org.quorate.services.cpg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;

/**
 * Messages that were queued before a synchronisation are sent after those of the synchronisation. A client that joined
 * before it and exited during it therefore leaves before it joins. It used to stay in its group forever (found by seed
 * 60000651 of the long random runs).
 */
class OvertakenJoinTest {
    private static final GroupName G = GroupName.of("G");
    private static final int PID = 1005;

    private final SingleNodeCpgFixture node = new SingleNodeCpgFixture();
    private final CpgService cpg = node.service;
    private final List<byte[]> sent = node.sent;

    private void deliver(int function, byte[] message) {
        node.tell(SingleNodeCpgFixture.NODE, function, message);
    }

    @Test
    void aJoinThatComesAfterItsLeaveIsTakenBack() {
        CpgConnection client = cpg.connect(new NoOpCpgListener());
        assertThat(cpg.join(client, G, PID, 0)).isEqualTo(StatusCode.OK);
        cpg.disconnect(client);
        assertThat(sent).hasSize(2);

        deliver(CpgJoinLeaveMessage.LEAVE_FUNCTION, sent.get(1));
        deliver(CpgJoinLeaveMessage.JOIN_FUNCTION, sent.get(0));
        assertThat(sent).hasSize(3);
        deliver(CpgJoinLeaveMessage.LEAVE_FUNCTION, sent.get(2));

        assertThat(cpg.membership(G)).isEmpty();
        assertThat(sent).hasSize(3);
    }

    @Test
    void aJoinOfAClientThatLivesStays() {
        cpg.join(cpg.connect(new NoOpCpgListener()), G, PID, 0);
        deliver(CpgJoinLeaveMessage.JOIN_FUNCTION, sent.get(0));

        assertThat(sent).hasSize(1);
        assertThat(cpg.membership(G)).extracting(CpgMember::pid).containsExactly(PID);
    }
}
