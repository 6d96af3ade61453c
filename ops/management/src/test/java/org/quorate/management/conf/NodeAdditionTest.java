package org.quorate.management.conf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.management.Refusal;

class NodeAdditionTest {
    private static final String FILE = """
            # kept by hand
            totem {
            \tversion: 2
            }
            nodelist {
            \tnode {
            \t\tname: a
            \t\tnodeid: 1
            \t\tring2_addr: fd00::1
            \t}
            \tnode {
            \t\t# in the cellar
            \t\tname: c
            \t\tnodeid: 3
            \t\tring2_addr: cellar
            \t}
            }
            """;

    private static ClusterConf conf(String text) throws Refusal {
        return ClusterConf.parse("corosync.conf", text.getBytes(UTF_8));
    }

    private static ListedNode plan(String text, String address) throws Refusal {
        return NodeAddition.plan(
                conf(text), NodeAddition.PARAMETERS.check(Map.of("node", "b", "new_node_ip", address)));
    }

    @Test
    void aNodeGetsTheLowestFreeIdAndLeavesNoTrace() throws Refusal {
        ListedNode node = plan(FILE, "fd00::2");
        assertThat(node).isEqualTo(new ListedNode("b", 2, 1, new TreeMap<>(Map.of(2, "fd00::2"))));
        ClusterConf conf = conf(FILE);
        assertThat(NodeAddition.frailty(conf)).isPresent();
        conf.put(node);
        assertThat(NodeAddition.frailty(conf)).isEmpty();
        conf.addLink(0, Map.of("a", "x", "b", "y", "c", "z"), Map.of());
        assertThat(conf.links()).containsExactly(0, 2);
        conf.removeLink(0);
        conf.remove("b");
        assertThat(conf.toBytes()).asString(UTF_8).isEqualTo(FILE);
    }

    @Test
    void anAddressIsTakenHoweverItIsWritten() {
        assertThatThrownBy(() -> plan(FILE, "FD00:0::1"))
                .hasMessageContaining("already used on link ring2_addr by node 'a'");
    }

    @Test
    void whatIsWrongWithTheFileIsNamed() throws Refusal {
        assertThatThrownBy(() -> plan(FILE.replace("ring2_addr: cellar", ""), "fd00::2"))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.text())
                                .endsWith("error0: node 'c' is missing link 2, which is configured on other nodes"));
        assertThatThrownBy(() -> conf(FILE.replace("nodeid: 3", "nodeid: c")))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("is not a number");
        assertThat(NodeAddition.warnings(conf(FILE), _ -> Optional.empty()))
                .hasSize(2)
                .last()
                .asString()
                .contains("unable to resolve ring2_addr 'cellar'");
    }
}
