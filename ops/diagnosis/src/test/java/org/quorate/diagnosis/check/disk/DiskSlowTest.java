package org.quorate.diagnosis.check.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DiskSlowTest {
    private final Ward ward = new Ward(3);

    @Test
    void twoSecondsAreTooLong() {
        Finding finding = ward.set(1, "/disks/0/sync_ms", 2000).first(new DiskSlow(), Severity.WARNING);
        assertThat(finding.headline()).contains("is slow");
        assertThat(finding.command()).isEqualTo("ps -eo state,pid,wchan:30,args | grep ^D");
    }
}
