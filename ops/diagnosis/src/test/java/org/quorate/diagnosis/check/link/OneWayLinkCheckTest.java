package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OneWayLinkCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void pingsArriveAndPongsDoNot() {
        Finding finding = fakeClusterFacts
                .set(1, "/ring/links/1/connected", false)
                .set(1, "/ring/links/1/heard", true)
                .first(new OneWayLinkCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("one direction only");
        assertThat(finding.command()).isEqualTo("ip route get to 10.77.1.2");
    }
}
