package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class OtherClusterNameTest {
    private final Ward ward = new Ward(3);

    @Test
    void anotherName() {
        Finding finding = ward.file(3, "totem.cluster_name", "other").first(new OtherClusterName(), Severity.WARNING);
        assertThat(finding.headline()).contains("a different cluster_name");
        assertThat(finding.command()).isEqualTo(Ward.confOf1To3(""));
    }
}
