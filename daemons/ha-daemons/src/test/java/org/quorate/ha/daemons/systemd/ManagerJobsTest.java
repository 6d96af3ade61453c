package org.quorate.ha.daemons.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ManagerJobsTest {
    private static boolean comesBack(String jobs, boolean isUpgrade) throws IOException {
        return ManagerJobs.isRestartUnderSameGuard((_, _) -> Optional.of(jobs), isUpgrade);
    }

    @Test
    void aRestartAndAnUpgradeLeaveTheServicesToTheGuard() throws IOException {
        assertThat(comesBack("7 quorate-ha.service restart running\n", false)).isTrue();
        assertThat(comesBack("7 pve-ha-lrm.service restart running\n", false)).isTrue();
        assertThat(comesBack("7 quorate-ha.service stop running\n", true)).isTrue();
    }

    @Test
    void aStopOfEitherUnitEndsTheLease() throws IOException {
        assertThat(comesBack("7 quorate-ha.service stop running\n", false)).isFalse();
        assertThat(comesBack("7 quorate-ha.service restart running\n8 watchdog-mux.service restart waiting\n", false))
                .isFalse();
        assertThat(comesBack("7 quorate-ha.service stop running\n8 watchdog-mux.service stop waiting\n", true))
                .isFalse();
    }
}
