package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class RejectedPacketsCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void theLogTellsOfANodeThatCannotBeAsked() {
        Finding finding = fakeClusterFacts
                .out(3)
                .silent(3)
                .log(1, 5000, "rx: Unable to decrypt packet from 10.77.0.3:5405 (size 80)!")
                .first(new RejectedPacketsCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("rejects the packets of pvhp3");
    }
}
