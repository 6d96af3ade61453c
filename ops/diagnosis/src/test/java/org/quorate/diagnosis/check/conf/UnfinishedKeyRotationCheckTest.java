package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UnfinishedKeyRotationCheckTest {
    private final FakeClusterFacts facts =
            new FakeClusterFacts(3).confAll("totem.secondary_keyfile", "/etc/corosync/authkey.next");

    @Test
    void anInterruptedRotationIsAWarning() {
        Finding finding = facts.first(new UnfinishedKeyRotationCheck(), Severity.WARNING);
        assertThat(finding.command()).isEqualTo("quorate pvecm rotate authkey");
    }

    @Test
    void aRunningRotationIsNoFinding() {
        assertThat(facts.set(2, "/tree/changing", true).report().findings()).isEmpty();
    }
}
