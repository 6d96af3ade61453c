package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class CpuQuotaCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void aQuotaIsTakenAway() {
        Finding finding =
                fakeClusterFacts.set(1, "/units/1/cpu_quota", "50ms").first(new CpuQuotaCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("gets too little CPU time");
        assertThat(finding.command()).isEqualTo("systemctl set-property corosync CPUQuota=");
    }
}
