package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class WrongKeyTest {
    private final Ward ward = new Ward(3);

    @Test
    void theAskerMayBeTheOneThatIsWrong() {
        Finding finding = ward.out(1).set(1, "/conf/key_fingerprint", "ff").first(new WrongKey(), Severity.FAILURE);
        assertThat(finding.headline()).contains("pvhp1 (node 1) has a different authkey than pvhp2");
        assertThat(finding.command()).isEqualTo(Ward.keyOf2To1(Ward.RESTART));
    }
}
