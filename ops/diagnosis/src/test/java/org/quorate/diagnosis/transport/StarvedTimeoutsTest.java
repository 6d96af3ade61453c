package org.quorate.diagnosis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RunQueueFacts;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.probe.FactsJson;

class StarvedTimeoutsTest {
    private final FakeClusterFacts cluster =
            new FakeClusterFacts(3).late(1).set(1, "/tree/state", "SILENT").set(1, "/echoes/0/sent", 0);

    private NodeFacts read() throws IOException {
        return StarvedTimeouts.read(FactsJson.write(cluster.facts().own().facts()));
    }

    @Test
    void theTimeoutsOfAnOverloadedOlderReleaseBecomeUnknown() throws IOException {
        cluster.set(1, "/machine/load", 30);
        NodeFacts facts = read();
        assertThat(facts.tree()).isNull();
        assertThat(facts.echoes()).isEmpty();
        assertThat(facts.unknown())
                .containsKeys(NodeFacts.TREE, NodeFacts.HA_FILES, NodeFacts.PINGS)
                .containsEntry(NodeFacts.RING, UnknownReason.STARVED);
        assertThat(facts.isOverloaded()).isTrue();
    }

    @Test
    void thoseOfAnIdleNodeAndOfThisReleaseStand() throws IOException {
        assertThat(read()).isEqualTo(cluster.facts().own().facts());
        cluster.set(1, "/machine/load", 30).set(1, "/machine/run_queue", new RunQueueFacts(2, 30, 0, List.of()));
        assertThat(read()).isEqualTo(cluster.facts().own().facts());
    }
}
