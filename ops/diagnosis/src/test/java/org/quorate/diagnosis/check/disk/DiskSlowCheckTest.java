package org.quorate.diagnosis.check.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class DiskSlowCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void twoSecondsAreTooLong() {
        Finding finding =
                fakeClusterFacts.set(1, "/disks/0/sync_ms", 2000).first(new DiskSlowCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("is slow");
        assertThat(finding.command()).isEqualTo("ps -eLo state,pid,wchan:30,comm | sed -n /^D/p");
    }

    @Test
    void theDiskOfAnotherNodeExplainsItsEvictedPmxcfs() {
        Finding finding = fakeClusterFacts
                .set(2, "/programs/1/disk_stall", "The disk /dev/sda1 hangs")
                .set(2, "/tree/state", "SILENT")
                .all("/ring/groups/pve_dcdb_v1", List.of(1, 3))
                .first(new DiskSlowCheck(), Severity.FAILURE);

        assertThat(finding.evidence().toString()).contains("/dev/sda1", "out of the group");
        assertThat(fakeClusterFacts.report().findings()).hasSize(1);
    }

    @Test
    void aSlowDiskDoesNotExplainWhyAWorkingCorosyncIsOut() {
        assertThat(fakeClusterFacts
                        .out(3)
                        .set(3, "/disks/0/sync_ms", 2000)
                        .report()
                        .findings()
                        .getFirst()
                        .code())
                .isNotEqualTo("QR-DISK-003");
    }
}
