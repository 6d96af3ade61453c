package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OtherReleaseTest {
    private final Ward ward = new Ward(3);

    @Test
    void itIsOnlyANote() {
        Finding finding = ward.set(2, "/version", "0.2.0").first(new OtherRelease(), Severity.NOTE);
        assertThat(finding.headline()).contains("different releases");
        assertThat(finding.command()).isEmpty();
    }
}
