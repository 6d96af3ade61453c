package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.message.CpgProcessId;

class CommitAckTableTest {
    private static final CpgProcessId ONE = new CpgProcessId(1, 10);
    private static final CpgProcessId TWO = new CpgProcessId(2, 20);
    private static final CpgProcessId THREE = new CpgProcessId(3, 30);

    private final CommitAckTable table = new CommitAckTable(List.of(ONE, TWO, THREE), members -> members.size() >= 2);

    private static SharedAck ack(long received, long confirmed, CpgProcessId... senders) {
        return new SharedAck(new CommitAck(received, 0, confirmed), List.of(senders));
    }

    @Test
    void aLateBundleDoesNotReplaceALaterAcknowledgement() {
        table.put(ack(5, 0, ONE));
        table.put(ack(4, 0, ONE, TWO));
        table.put(ack(5, 0, TWO, THREE));

        assertThat(table.committed(0)).isEqualTo(5);
    }

    @Test
    void anotherProcessOfAMembersNodeDoesNotCount() {
        table.put(ack(1, 0, ONE, TWO, new CpgProcessId(3, 31)));

        assertThat(table.committed(0)).isZero();
        assertThat(table.lacking(1)).containsExactly(THREE);
    }

    @Test
    void aPreviewLeavesTheAgreedPositionUnchanged() {
        table.put(ack(3, 3, ONE));

        assertThat(table.committedWith(List.of(ack(3, 2, TWO)), 0)).isEqualTo(2);
        assertThat(table.committed(0)).isZero();
    }
}
