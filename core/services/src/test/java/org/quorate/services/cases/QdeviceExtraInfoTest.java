package org.quorate.services.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.services.virtual.TestCmapKeys;
import org.quorate.services.virtual.VirtualCluster;
import org.quorate.services.votequorum.VotequorumInfo;
import org.quorate.totem.TotemGroup;

/** The second of three nodes sends what corosync 3.2 has added to votequorum (spec 30 §4.1, §4.2). */
class QdeviceExtraInfoTest {
    private final VirtualCluster cluster = new VirtualCluster();

    QdeviceExtraInfoTest() {
        for (int id : List.of(1, 2)) {
            cluster.configure(id, TestCmapKeys.keys(id, List.of(1, 2, 3), List.of(), Map.of()));
            cluster.start(id);
        }
        cluster.settle();
    }

    private static ByteBuffer message(int function, int size) {
        return ByteBuffer.allocate(size)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(0, 5 << 16 | function)
                .putInt(8, size)
                .putInt(16, 2);
    }

    /** Returns the lines other than debug lines that the first node logs for the message, which must not change its votes. */
    private List<String> deliver(ByteBuffer message) {
        VotequorumInfo before = cluster.node(1).services().votequorum().getInfo(2);
        int lines = cluster.node(1).logLines().size();
        byte[] bytes = new byte[message.capacity()];
        message.get(0, bytes);
        assertThat(cluster.node(2).send(TotemGroup.SERVICES, bytes)).isTrue();
        cluster.settle();
        assertThat(cluster.node(1).services().votequorum().getInfo(2))
                .isNotNull()
                .isEqualTo(before);
        assertThat(cluster.node(1).services().votequorum().isQuorate()).isTrue();
        return cluster.node(1).logLines().stream()
                .skip(lines)
                .filter(line -> !line.startsWith("debug"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 4096})
    void extraInformationIsSilent(int bytes) {
        assertThat(deliver(message(4, 24 + bytes).putInt(20, bytes))).isEmpty();
    }

    @Test
    void itsNodeFlagIsNotTakenForTheDevicesVote() {
        assertThat(deliver(message(0, 32).putInt(20, 1).putInt(24, 3).putInt(28, 256 | 1)))
                .isEmpty();
    }

    @Test
    void aLaterMessageIsStillReported() {
        assertThat(deliver(message(5, 24)))
                .singleElement()
                .asString()
                .contains("warning", "discarded unknown message 5 for service 5");
    }
}
