package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NodeAddressChangedCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void theRingStillHasTheOldAddress() {
        Finding finding = fakeClusterFacts
                .confAll("nodelist.node.1.ring1_addr", "b")
                .all("/conf/resolved/b", "10.9.9.9")
                .first(new NodeAddressChangedCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("b now resolves to 10.9.9.9, but corosync still uses 10.77.1.2");
    }
}
