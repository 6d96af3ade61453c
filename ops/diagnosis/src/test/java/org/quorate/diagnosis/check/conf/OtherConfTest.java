package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OtherConfTest {
    private final Ward ward = new Ward(3);

    @Test
    void anOldVersionThatHasEndedTheEngine() {
        Finding finding =
                ward.noEngine(3).file(3, "totem.config_version", "1").first(new OtherConf(), Severity.FAILURE);
        assertThat(finding.headline()).contains("a different config_version");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(Ward.RESTART));
    }
}
