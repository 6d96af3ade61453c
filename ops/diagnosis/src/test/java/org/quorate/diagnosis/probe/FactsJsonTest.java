package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.ha.FakeHaCluster;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.ha.status.ServiceState;

class FactsJsonTest {
    private final ClusterFacts machines = new FakeClusterFacts(2).facts();

    @Test
    void realMachinesAndLocalClustersStayDistinct() throws IOException {
        for (String localDirOption : Arrays.asList(null, "", " --dir /srv/cluster")) {
            ClusterFacts facts = new ClusterFacts(machines.own(), machines.answers(), localDirOption);
            assertThat(FactsJson.MAPPER.readValue(FactsJson.MAPPER.writeValueAsBytes(facts), ClusterFacts.class))
                    .isEqualTo(facts);
        }
    }

    @Test
    void theReasonForAMissingFactIsSentAsTextAndReadWithItsCode() throws IOException {
        Map<String, UnknownReason.Code> codes = Map.of(
                "no answer in time", UnknownReason.Code.TIMED_OUT,
                "no answer in time, because of an overload", UnknownReason.Code.STARVED,
                "systemctl: no answer in time", UnknownReason.Code.PARTLY_LATE,
                "the process is running, but does not accept connections", UnknownReason.Code.REFUSES_CLIENTS,
                "a reason of a newer release", UnknownReason.Code.OTHER);
        for (Map.Entry<String, UnknownReason.Code> each : codes.entrySet()) {
            ObjectNode json = (ObjectNode) FactsJson.write(machines.own().facts());
            json.putObject("unknown").put(NodeFacts.RING, each.getKey());
            NodeFacts facts = FactsJson.read(json);
            assertThat(facts.unknown())
                    .containsEntry(NodeFacts.RING, new UnknownReason(each.getValue(), each.getKey()));
            assertThat(FactsJson.write(facts)).isEqualTo(json);
        }
    }

    @Test
    void theHaStateOfANewerReleasePassesThrough() throws IOException {
        NodeFacts facts = FakeHaCluster.healthy()
                .all("/ha/state/services/0/state", "hibernating")
                .facts()
                .own()
                .facts();
        HaClusterState.Service service = FactsJson.read(FactsJson.write(facts))
                .haState()
                .orElseThrow()
                .services()
                .getFirst();
        assertThat(service.state()).isEqualTo("hibernating");
        assertThat(service.is(ServiceState.values())).isFalse();
        assertThat(service.isAsRequested()).isFalse();
    }

    @Test
    void theMemberKeepsTheNameThatEarlierReportsHave() {
        ObjectNode json = FactsJson.MAPPER.valueToTree(new ClusterFacts(machines.own(), machines.answers(), ""));
        assertThat(json.fieldNames()).toIterable().containsExactlyInAnyOrder("own", "answers", "practice");
    }

    @Test
    void factsWithoutThatMemberAreOfRealMachines() throws IOException {
        ObjectNode json = FactsJson.MAPPER.valueToTree(machines);
        assertThat(FactsJson.MAPPER.treeToValue(json.without("practice"), ClusterFacts.class))
                .isEqualTo(machines);
    }

    @Test
    void aResponseThatWouldFillTheHeapIsRefused() {
        assertThatThrownBy(() -> FactsJson.parseResponse(("[" + "{},".repeat(500_000) + "1]").getBytes(UTF_8)))
                .hasMessageContaining("Token count");
        assertThatThrownBy(() -> FactsJson.parseResponse(new byte[16 << 20])).hasMessageContaining("larger than");
    }
}
