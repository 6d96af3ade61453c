package org.quorate.diagnosis.check.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DiskFullTest {
    private final Ward ward = new Ward(3);

    @Test
    void aFewMebibytesAreAFailure() {
        Finding finding = ward.set(1, "/disks/0/free_bytes", 1 << 20).first(new DiskFull(), Severity.FAILURE);
        assertThat(finding.headline()).contains("is full");
        assertThat(finding.command()).isEqualTo("du -ahx /var | sort -h | tail -n 20");
    }

    @Test
    void aHundredAreAWarning() {
        Finding finding = ward.set(1, "/disks/0/free_bytes", 100 << 20).first(new DiskFull(), Severity.WARNING);
        assertThat(finding.headline()).contains("nearly full");
        assertThat(finding.command()).isEqualTo("du -ahx /var | sort -h | tail -n 20");
    }
}
