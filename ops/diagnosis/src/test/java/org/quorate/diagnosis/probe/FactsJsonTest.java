package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.ClusterFacts;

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
