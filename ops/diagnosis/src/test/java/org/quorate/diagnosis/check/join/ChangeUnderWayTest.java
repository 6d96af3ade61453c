package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ChangeUnderWayTest {
    private final Ward ward = new Ward(3);

    @Test
    void filesDifferWhileANewOneSpreads() {
        Finding finding = ward.conf(1, "totem.config_version", "4")
                .set(1, "/tree/settings/values/totem.config_version", "4")
                .set(1, "/conf/changed_ms", Ward.NOW - 1000)
                .first(new ChangeUnderWay(), Severity.NOTE);
        assertThat(finding.headline()).contains("change is in progress");
        assertThat(finding.command()).isEqualTo("quorate doctor");
    }
}
