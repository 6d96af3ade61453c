package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Severity;

class IgnoredHaConfigCheckTest {
    @Test
    void eachProblemIsListed() {
        assertThat(healthy()
                        .all(STATE + "problems", List.of("one", "two"))
                        .first(new IgnoredHaConfigCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly("one", "two");
    }
}
