package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnitLogTest {
    private static UnitLog.Entry systemd(long ageMs, String text) {
        return new UnitLog.Entry(ageMs, 4, true, false, "pve-cluster.service: " + text);
    }

    private static UnitLog.Entry error(long ageMs, String text) {
        return new UnitLog.Entry(ageMs, 2, false, false, text);
    }

    @Test
    void findsTheCauseAmongWhatFollowsEveryFailure() {
        UnitLog log = new UnitLog(List.of(
                error(9000, "[main] crit: an earlier run"),
                systemd(8000, "Failed with result 'exit-code'."),
                systemd(6000, "Scheduled restart job, restart counter is at 4."),
                error(5000, "[quorum] crit: quorum_initialize failed: 2"),
                error(5000, "[database] crit: database disk image is malformed"),
                error(5000, "[main] crit: memdb_open failed"),
                systemd(5000, "Failed with result 'exit-code'."),
                systemd(3000, "Scheduled restart job, restart counter is at 5."),
                systemd(3000, "Start request repeated too quickly."),
                systemd(3000, "Failed with result 'exit-code'.")));
        assertThat(log.errorsOfLastRun()).containsExactly("database disk image is malformed", "memdb_open failed");
        assertThat(log.restartAgesMs()).containsExactly(3000L, 6000L);
    }

    @Test
    void doesNotBlameAnErrorThatTheDaemonSurvived() {
        UnitLog log = new UnitLog(List.of(
                error(90_000, "harmless"),
                systemd(10, "A process of this unit has been killed by the OOM killer."),
                systemd(5, "Failed with result 'oom-kill'.")));
        assertThat(log.errorsOfLastRun()).containsExactly("A process of this unit has been killed by the OOM killer.");
    }
}
