package org.quorate.diagnosis.check.svc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class FileSystemStoppedTest {
    private final Ward ward = new Ward(3);

    @Test
    void aMountWithoutItsProcess() {
        Finding finding = ward.set(1, "/tree/state", "STALE")
                .set(1, "/units/0/state", "inactive")
                .first(new FileSystemStopped(), Severity.FAILURE);
        assertThat(finding.headline()).contains("pmxcfs is not running on pvhp1 (node 1)");
        assertThat(finding.command()).isEqualTo("systemctl start pve-cluster");
    }
}
