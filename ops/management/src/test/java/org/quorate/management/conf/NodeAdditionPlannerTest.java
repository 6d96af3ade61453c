package org.quorate.management.conf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.management.OperationException;

class NodeAdditionPlannerTest {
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

    private static EditableCorosyncConf conf(String text) throws OperationException {
        return EditableCorosyncConf.parse("corosync.conf", text.getBytes(UTF_8));
    }

    private static NodelistEntry plan(String text, String address) throws OperationException {
        return NodeAdditionPlanner.plan(
                conf(text), NodeAdditionPlanner.PARAMETERS.check(Map.of("node", "b", "new_node_ip", address)));
    }

    @Test
    void aNodeGetsTheLowestFreeIdAndLeavesNoTrace() throws OperationException {
        NodelistEntry node = plan(FILE, "fd00::2");
        assertThat(node).isEqualTo(new NodelistEntry("b", 2, 1, new TreeMap<>(Map.of(2, "fd00::2"))));
        EditableCorosyncConf conf = conf(FILE);
        assertThat(NodeAdditionPlanner.singleFailureWarning(conf)).isPresent();
        conf.put(node);
        assertThat(NodeAdditionPlanner.singleFailureWarning(conf)).isEmpty();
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
    void whatIsWrongWithTheFileIsNamed() throws OperationException {
        assertThatThrownBy(() -> plan(FILE.replace("ring2_addr: cellar", ""), "fd00::2"))
                .isInstanceOfSatisfying(
                        OperationException.class,
                        exception -> assertThat(exception.text())
                                .endsWith("error0: node 'c' is missing link 2, which is configured on other nodes"));
        assertThatThrownBy(() -> conf(FILE.replace("nodeid: 3", "nodeid: c")))
                .isInstanceOf(OperationException.class)
                .hasMessageContaining("is not a number");
        for (String votes : List.of("-1", "2147483648")) {
            assertThatThrownBy(() -> conf("nodelist {\nnode {\nquorum_votes: " + votes + "\n}\n}\n"))
                    .isInstanceOf(OperationException.class)
                    .hasMessageContaining(votes);
        }
        assertThat(NodeAdditionPlanner.warnings(conf(FILE), _ -> Optional.empty()))
                .hasSize(2)
                .last()
                .asString()
                .contains("unable to resolve ring2_addr 'cellar'");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 1, true",
        "two_node: 0, 1, true",
        "two_node: 1, 1, false",
        "auto_tie_breaker: 1, 1, false",
        "expected_votes: 1, 1, false",
        "'device {~}', 1, false",
        "'', 2, false"
    })
    void onlyTwoNodesThatNeedEachOtherAreReplacedWithoutQuorum(String option, int votes, boolean isAllowed)
            throws OperationException {
        String text =
                "quorum {~provider: corosync_votequorum~%s~}~nodelist {~node {~name: a~nodeid: 1~}~node {~name: b~nodeid: 2~quorum_votes: %d~}~}~"
                        .formatted(option, votes);
        byte[] conf = text.replace('~', '\n').getBytes(UTF_8);
        assertThat(NodeAdditionPlanner.canReplaceWithoutQuorum(EditableCorosyncConf.parse("conf", conf)))
                .isEqualTo(isAllowed);
    }
}
