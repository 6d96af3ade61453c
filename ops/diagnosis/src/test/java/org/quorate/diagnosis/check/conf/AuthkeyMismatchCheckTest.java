package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class AuthkeyMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void theAskerMayBeTheOneThatIsWrong() {
        Finding finding = fakeClusterFacts
                .out(1)
                .set(1, "/conf/key_fingerprint", "ff")
                .first(new AuthkeyMismatchCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("pvhp1 (node 1) has a different authkey than pvhp2");
        assertThat(finding.command()).isEqualTo(FakeClusterFacts.keyOf2To1(FakeClusterFacts.RESTART));
    }
}
