package org.quorate.diagnosis.finding;

import java.time.ZoneOffset;
import java.util.List;
import org.quorate.diagnosis.check.FakeClusterFacts;

/** Runs a check that only suggests a given fix. */
public final class FakeFix {
    private FakeFix() {}

    public static Finding finding(FakeClusterFacts cluster, long node, FixStep fix) {
        HealthCheck check = new HealthCheck("QR-TEST-001", DoctorCheckStage.RISK, "", "") {
            @Override
            public void examine(DoctorCheckContext exam) {
                exam.report(Severity.WARNING, node, "a fault").suggestFix("Fix it.", fix);
            }
        };
        return DoctorCheckContext.run(List.of(check), cluster.facts(), false, ZoneOffset.UTC)
                .findings()
                .getFirst();
    }
}
