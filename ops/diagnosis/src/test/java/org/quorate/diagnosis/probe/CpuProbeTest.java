package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.RunQueueFacts;
import org.quorate.host.ProcStat;

class CpuProbeTest {
    /** No process has such a pid, so none of these has a unit. */
    private static final long PID = 5_000_000;

    private static ProcStat process(String name, int ticks) {
        return new ProcStat("1 (" + name + ") R" + " 0".repeat(10) + ' ' + ticks + " 0".repeat(30));
    }

    @Test
    void groupsByNameAndCountsOnlyWhatWasUsedMeanwhile() {
        Map<Long, ProcStat> before = Map.of(PID, process("xz", 100), PID + 1, process("corosync", 90_000));
        Map<Long, ProcStat> after =
                Map.of(PID, process("xz", 200), PID + 1, process("corosync", 90_004), PID + 2, process("xz", 80));
        assertThat(CpuProbe.busiest(before, after, 200))
                .containsExactly(new RunQueueFacts.Program("xz", 2, PID, "", 90));
    }
}
