package org.quorate.diagnosis.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class CpuGovernorCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void powersaveOfAcpi() {
        Finding finding = fakeClusterFacts
                .set(1, "/machine/governor", "powersave")
                .first(new CpuGovernorCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("lowest frequency");
    }

    @Test
    void thatOfIntelsDriverIsNotSlow() {
        assertThat(fakeClusterFacts
                        .set(1, "/machine/governor", "powersave")
                        .set(1, "/machine/driver", "intel_pstate")
                        .report()
                        .findings())
                .isEmpty();
    }
}
