package org.quorate.diagnosis.check.svc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeServices;
import org.quorate.diagnosis.fact.UnitDetails;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ReportedProblemCheckTest {
    @Test
    void aRunningDaemonIsQuoted() {
        Finding finding = FakeServices.on(1)
                .set(
                        1,
                        "/services/units/pve-cluster/problem",
                        new UnitDetails.Problem("cannot-write", "", "Input/output error", 9, false))
                .first(new ReportedProblemCheck(), Severity.FAILURE);
        assertThat(finding.headline()).isEqualTo("pve-cluster on pvhp1 (node 1) reports: Input/output error");
    }

    @Test
    void pmxcfsGetsTimeToConnect() {
        assertThat(FakeServices.on(1)
                        .set(
                                1,
                                "/services/units/pve-cluster/problem",
                                new UnitDetails.Problem("corosync-unreachable", "", "refused", 900, false))
                        .report()
                        .findings())
                .isEmpty();
    }
}
