package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ProxmoxTaskLogTest {
    private static final String UPID = "UPID:node3:0000A1B2:0001F00D:6B3A5C7E:qmigrate:104:root@pam:";

    @Test
    void theLastDigitOfTheStartTimeNamesTheDirectory() {
        ProxmoxTaskLog log = ProxmoxTaskLog.of(UPID).orElseThrow();

        assertThat(log).isEqualTo(new ProxmoxTaskLog(UPID, 0x6B3A5C7EL, "qmigrate", "104"));
        assertThat(log.file(ProxmoxTaskLog.DIRECTORY)).isEqualTo(Path.of("/var/log/pve/tasks/E", UPID));
    }

    @Test
    void anIdCannotLeaveTheDirectory() {
        assertThat(ProxmoxTaskLog.of(UPID.replace("104", "../../x"))).isEmpty();
        assertThat(ProxmoxTaskLog.of("index")).isEmpty();
    }

    @Test
    void aRefusedVolumeIsNamedBeforeTheFirstError() {
        assertThat(ProxmoxTaskLog.failureIn("""
                2027-01-03 10:00:00 starting migration of VM 104 to node 'node1'
                2027-01-03 10:00:01 can't migrate local disk 'local:iso/tools.iso': local cdrom image
                2027-01-03 10:00:01 ERROR: Problem found while scanning volumes - can't migrate VM - check log
                2027-01-03 10:00:01 ERROR: migration aborted (duration 00:00:01)
                TASK ERROR: migration aborted
                """))
                .contains("can't migrate local disk 'local:iso/tools.iso': local cdrom image");
    }

    @Test
    void theFirstErrorOfAMigrationIsItsCause() {
        assertThat(ProxmoxTaskLog.failureIn("""
                2027-01-03 10:00:00 starting VM 104 on remote node 'node1'
                2027-01-03 10:00:05 ERROR: online migrate failure - no route to host
                2027-01-03 10:00:06 ERROR: migration finished with problems (duration 00:00:06)
                TASK ERROR: migration problems
                """)).contains("online migrate failure - no route to host");
    }

    @Test
    void otherTasksHaveTheirCauseInTheLastLine() {
        assertThat(ProxmoxTaskLog.failureIn("ERROR: harmless\nTASK ERROR: volume 'local:iso/a.iso' does not exist\n"))
                .contains("volume 'local:iso/a.iso' does not exist");
        assertThat(ProxmoxTaskLog.failureIn("TASK ERROR: " + "x".repeat(9000)).orElseThrow())
                .hasSize(400);
    }

    @Test
    void aTaskThatRunsOrHasSucceededHasNoFailure() {
        assertThat(ProxmoxTaskLog.failureIn("")).isEmpty();
        assertThat(ProxmoxTaskLog.failureIn("ERROR: retrying\n")).isEmpty();
        assertThat(ProxmoxTaskLog.failureIn("ERROR: retrying\nTASK WARNINGS: 1\n"))
                .isEmpty();
    }
}
