package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.RunQueueFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class CpuOverloadCheckTest {
    private static FakeClusterFacts loaded(int load, int cpus, int runnable, RunQueueFacts.Program... busiest) {
        return new FakeClusterFacts(3)
                .set(2, "/machine/load", load)
                .set(2, "/machine/run_queue", new RunQueueFacts(cpus, runnable, 0, List.of(busiest)));
    }

    @Test
    void namesTheProgramsThatCauseTheLoad() {
        assertThat(loaded(30, 2, 31, new RunQueueFacts.Program("xz", 30, 812, "backup.service", 94))
                        .first(new CpuOverloadCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly(
                        "its load average is 30 on 2 CPUs, and 31 threads are runnable",
                        "xz uses 94 % of the CPU time (30 processes, such as 812 in backup.service)");
    }

    @Test
    void aBurstAPastLoadAndALargeHostAreNoOverload() {
        assertThat(List.of(loaded(1, 2, 31), loaded(30, 2, 1), loaded(30, 64, 31), loaded(9, 2, 9)))
                .allMatch(cluster -> cluster.report().findings().isEmpty());
    }

    @Test
    void aMountThatIsSilentDespiteTheExtraTimeIsStillNamedFirst() {
        assertThat(loaded(30, 2, 31).set(2, "/tree/state", "SILENT").report().findings())
                .extracting(Finding::code)
                .startsWith("QR-FS-001")
                .contains("QR-NODE-014");
    }
}
