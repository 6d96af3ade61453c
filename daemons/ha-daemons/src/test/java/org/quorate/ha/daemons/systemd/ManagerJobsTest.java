package org.quorate.ha.daemons.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.ha.lrm.ExitReason;

class ManagerJobsTest {
    private static ExitReason reason(String jobs, boolean isUpgrade) throws IOException {
        return ManagerJobs.exitReason((_, _) -> Optional.of(jobs), isUpgrade);
    }

    @Test
    void aRestartAndAnUpgradeLeaveTheServicesToTheGuard() throws IOException {
        assertThat(reason("7 quorate-ha.service restart running\n", false)).isEqualTo(ExitReason.DETACH);
        assertThat(reason("7 pve-ha-lrm.service restart running\n", false)).isEqualTo(ExitReason.DETACH);
        assertThat(reason("7 quorate-ha.service stop running\n", true)).isEqualTo(ExitReason.DETACH);
    }

    @Test
    void aStopOfEitherUnitEndsTheLease() throws IOException {
        assertThat(reason("7 quorate-ha.service stop running\n", false)).isEqualTo(ExitReason.RESTART);
        assertThat(reason("7 quorate-ha.service restart running\n8 watchdog-mux.service restart waiting\n", false))
                .isEqualTo(ExitReason.RESTART);
        assertThat(reason("7 quorate-ha.service stop running\n8 watchdog-mux.service stop waiting\n", true))
                .isEqualTo(ExitReason.STOP_WITH_GUARD);
    }
}
