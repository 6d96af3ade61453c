package org.quorate.diagnosis.check.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DiskReadOnlyTest {
    private final Ward ward = new Ward(3);

    @Test
    void itIsMountedAgain() {
        Finding finding = ward.set(1, "/disks/0/read_only", true).first(new DiskReadOnly(), Severity.FAILURE);
        assertThat(finding.headline()).contains("read-only");
        assertThat(finding.command()).isEqualTo("mount -o remount,rw /var");
    }

    @Test
    void whatANodeTellsStaysOneWordOnOneLine() {
        Finding finding = ward.set(2, "/disks/0/read_only", true)
                .set(2, "/disks/0/mount", "/a'; reboot\n")
                .first(new DiskReadOnly(), Severity.FAILURE);
        assertThat(finding.headline()).contains("read-only");
        assertThat(finding.command())
                .isEqualTo("ssh root@10.77.0.2 'mount -o remount,rw '\\''/a'\\''\\'\\'''\\''; reboot?'\\'''");
    }
}
