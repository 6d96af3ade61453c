package org.quorate.diagnosis.check.svc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeServices;
import org.quorate.diagnosis.fact.UnitDetails;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class FailingAlertsCheckTest {
    @Test
    void theErrorOfTheTargetIsQuotedAndNeitherTheNodeNorThePortIsBlamed() {
        String error = "the target 'chat' fails: HTTP status 403";
        FakeClusterFacts cluster = FakeServices.on(1)
                .set(
                        1,
                        "/services/units/quorate-api/problem",
                        new UnitDetails.Problem("alerts-failing", "", error, 9, false));
        assertThat(cluster.first(new FailingAlertsCheck(), Severity.WARNING).evidence())
                .singleElement()
                .asString()
                .endsWith("1: " + error);
        assertThat(cluster.report().findings()).extracting(Finding::node).containsExactly(0L);
    }
}
