package org.quorate.diagnosis.check.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DiskReadOnlyCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void itIsMountedAgain() {
        Finding finding =
                fakeClusterFacts.set(1, "/disks/0/read_only", true).first(new DiskReadOnlyCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("read-only");
        assertThat(finding.command()).isEqualTo("mount -o remount,rw /var");
    }

    @Test
    void whatANodeTellsStaysOneWord() {
        Finding finding = fakeClusterFacts
                .set(2, "/disks/0/read_only", true)
                .set(2, "/disks/0/mount", "/a'; reboot")
                .first(new DiskReadOnlyCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("read-only");
        assertThat(finding.command())
                .isEqualTo("ssh root@10.77.0.2 'mount -o remount,rw '\\''/a'\\''\\'\\'''\\''; reboot'\\'''");
    }
}
