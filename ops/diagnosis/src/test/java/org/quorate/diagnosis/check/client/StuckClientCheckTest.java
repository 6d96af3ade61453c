package org.quorate.diagnosis.check.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class StuckClientCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void thousandsWait() {
        Finding finding = fakeClusterFacts
                .set(1, "/ring/clients", List.of(new RingFacts.Client(77, "dlm", 5000)))
                .first(new StuckClientCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("dlm (process 77)");
        assertThat(finding.command()).isEqualTo("kill -CONT 77");
    }
}
