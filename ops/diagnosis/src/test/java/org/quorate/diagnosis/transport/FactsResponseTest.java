package org.quorate.diagnosis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.probe.FactsJson;

class FactsResponseTest {
    @Test
    void theAskingNodeCanExtendTheBudgetByASecondButNotShortenIt() throws IOException {
        NodeFacts facts = new FakeClusterFacts(1).facts().own().facts();
        List<Long> budgetsMs = new ArrayList<>();
        FactsResponse response = new FactsResponse((budget, _, _) -> {
            budgetsMs.add(budget.toMillis());
            return facts;
        });
        for (String header : List.of(
                FactsResponse.budgetHeader(Duration.ofSeconds(4)), "60000", "1", "", "-5", "soon", "9".repeat(30))) {
            byte[][] _ = response.enveloped(header, "", false);
        }
        assertThat(budgetsMs).containsExactly(3000L, 3200L, 2200L, 2200L, 2200L, 2200L, 2200L);
    }

    @Test
    void theTimeOfAskingIsNoSkew() {
        ObjectNode answer =
                FactsJson.MAPPER.createObjectNode().put("asked_ms", 1900).put("answered_ms", 3000);
        assertThat(FactsResponse.skewMs(answer, 1000, 4000)).isZero();
        assertThat(FactsResponse.skewMs(answer, 11_000, 14_000)).isEqualTo(-9100);
        assertThat(FactsResponse.skewMs(answer, -9000, -6000)).isEqualTo(9000);
    }
}
