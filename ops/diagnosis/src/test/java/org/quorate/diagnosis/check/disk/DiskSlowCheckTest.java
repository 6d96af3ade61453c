package org.quorate.diagnosis.check.disk;

import static org.assertj.core.api.Assertions.assertThat;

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
        assertThat(finding.command()).isEqualTo("ps -eo state,pid,wchan:30,args | grep ^D");
    }
}
