package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.finding.Severity;

class NoWatchdogTakeoverCheckTest {
    @Test
    void theMastersReasonIsShown() {
        assertThat(healthy()
                        .all(STATE + "no_takeover", "two_node is set")
                        .first(new NoWatchdogTakeoverCheck(), Severity.WARNING)
                        .evidence())
                .containsExactly("two_node is set");
    }
}
