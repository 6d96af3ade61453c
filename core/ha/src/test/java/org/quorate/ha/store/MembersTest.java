package org.quorate.ha.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MembersTest {
    private static final String CLUSTER = """
            {"nodename": "b", "version": 4, "cluster": {"name": "lab", "version": 18446744073709551615, "nodes": 2, "quorate": 1},
             "nodelist": {"b": {"id": 4294967295, "online": 1, "ip": "192.0.2.2"}, "a": {"id": 1, "online": 0}}}
            """;

    @Test
    void aClusterKeepsItsOrderAndItsUnsignedNumbers() throws IOException {
        Members members = Members.parse(CLUSTER);
        assertThat(members.cluster())
                .isEqualTo(new Members.Cluster("lab", new BigInteger("18446744073709551615"), true));
        assertThat(members.nodes())
                .containsExactly(
                        new Members.Node("b", 4294967295L, true, "192.0.2.2"), new Members.Node("a", 1, false, null));
        assertThat(members.presence()).isEqualTo(Map.of("a", false, "b", true));
        assertThat(members.addresses()).isEqualTo(Map.of("b", "192.0.2.2"));
        assertThat(members.addressOf("a")).isEmpty();
        assertThat(Members.parse(CLUSTER + "}\n")).isEqualTo(members);
    }

    @Test
    void aNodeOutsideAClusterIsAlone() throws IOException {
        Members members = Members.parse("{\"nodename\": \"a\"}");
        assertThat(members.presence()).isEqualTo(Map.of("a", true));
        assertThat(members.isInQuorateCluster()).isFalse();
    }

    @Test
    void anEmptyFileIsNoErrorButATruncatedOneIs() throws IOException {
        String truncated = CLUSTER.substring(0, 50);
        assertThat(Members.parse("")).isEqualTo(Members.NONE);
        assertThatThrownBy(() -> Members.parse(truncated)).hasMessageStartingWith(".members is not valid JSON - ");
        assertThat(Members.parseOrNone(truncated)).isEqualTo(Members.NONE);
    }
}
