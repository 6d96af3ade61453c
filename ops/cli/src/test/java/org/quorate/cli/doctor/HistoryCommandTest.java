package org.quorate.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.UnknownReason;

class HistoryCommandTest {
    private static final NodeFacts READ = NodeFacts.builder("", 0).build();
    private static final NodeFacts UNREAD = NodeFacts.unknown("", 0, UnknownReason.TIMED_OUT.text());

    private static String text(NodeFacts own, NodeFacts other) {
        List<NodeQueryResult> answers =
                List.of(new NodeQueryResult(1, "a", own, "", "", 0), new NodeQueryResult(2, "b", other, "", "", 0));
        return HistoryCommand.withoutEntries(new ClusterFacts(new RespondingNode(1, "a", own), answers, null), "1h");
    }

    @Test
    void eventsThatCouldNotBeReadAreUnknown() {
        assertThat(text(READ, READ)).isEqualTo("No events were recorded in the last 1h.\n");
        assertThat(text(UNREAD, UNREAD)).isEqualTo("The events of a (node 1) and b (node 2) are unknown.\n");
        assertThat(text(READ, UNREAD))
                .isEqualTo("The events of b (node 2) are unknown. No other node has recorded any in the last 1h.\n");
    }
}
