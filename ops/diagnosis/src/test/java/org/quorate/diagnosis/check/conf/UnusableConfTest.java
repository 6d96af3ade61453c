package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UnusableConfTest {
    private final Ward ward = new Ward(3);

    @Test
    void aFileThatNoEngineTakesIsAFailureOnceThatHasEnded() {
        Finding finding = ward.noEngine(3)
                .set(3, "/conf/refusal", "parser error: Missing closing brace")
                .first(new UnusableConf(), Severity.FAILURE);
        assertThat(finding.headline()).contains("corosync cannot start with the corosync.conf of pvhp3");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(Ward.RESTART));
    }

    @Test
    void aMissingKey() {
        Finding finding = ward.set(1, "/conf/refusal", "Could not open /etc/corosync/authkey")
                .first(new UnusableConf(), Severity.WARNING);
        assertThat(finding.headline()).contains("with the authkey of pvhp1");
        assertThat(finding.command()).isEqualTo(Ward.keyOf2To1(""));
    }
}
