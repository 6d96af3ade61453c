package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.PVHP3;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.SERVICE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class MissingFenceProofCheckTest {
    @Test
    void theAdviceWarnsAndOffersNothingToPaste() {
        Finding finding = healthy()
                .all(SERVICE + "state", "fence")
                .all(PVHP3 + "missing_proof", "it was not guarded")
                .first(new MissingFenceProofCheck(), Severity.FAILURE);
        assertThat(finding.evidence())
                .containsExactly(
                        "it was not guarded",
                        "waiting: systemd:web.service",
                        "the node has just answered the doctor, so it is NOT off");
        assertThat(finding.advice()).contains("confirm-off pvhp3", "can destroy their data");
        assertThat(finding.command()).isEmpty();
    }
}
