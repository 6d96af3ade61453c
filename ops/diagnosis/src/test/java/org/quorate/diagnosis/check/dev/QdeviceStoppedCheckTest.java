package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.QnetdProbeResult.Outcome;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class QdeviceStoppedCheckTest {
    private final FakeQdeviceCluster cluster = new FakeQdeviceCluster();

    @Test
    void stoppedAndDisabled() {
        cluster.cut(0, Outcome.ANSWERED, 2)
                .unit(2, "inactive", "success", false)
                .facts
                .set(2, "/device/daemon", "NOT_RUNNING")
                .set(2, "/device/servers/0/session", null)
                .set(2, "/ring/votes/flags", List.of("quorate"));
        Finding finding = cluster.facts.first(new QdeviceStoppedCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("is not running on pvhp2");
        assertThat(finding.command())
                .contains("systemctl enable corosync-qdevice && systemctl restart corosync-qdevice");
    }

    @Test
    void notInstalled() {
        cluster.cut(0, Outcome.ANSWERED, 2)
                .facts
                .set(2, "/units", List.of())
                .set(2, "/device/daemon", "NOT_INSTALLED")
                .set(2, "/device/servers/0/session", null)
                .set(2, "/ring/votes/flags", List.of("quorate"));
        Finding finding = cluster.facts.first(new QdeviceStoppedCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("is not installed on pvhp2");
        assertThat(finding.command()).isEqualTo("");
    }

    @Test
    void whatKeepsFailingIsNotStarted() {
        cluster.cut(0, Outcome.ANSWERED, 2)
                .unit(2, "failed", "exit-code", true)
                .says(2, "invalid-setting", "Unknown option")
                .facts
                .set(2, "/device/daemon", "NOT_RUNNING")
                .set(2, "/device/servers/0/session", null)
                .set(2, "/ring/votes/flags", List.of("quorate"));
        Finding finding = cluster.facts.first(new QdeviceStoppedCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("keeps failing");
        assertThat(finding.evidence()).anyMatch(line -> line.contains("Unknown option"));
        assertThat(finding.command()).contains("journalctl");
    }
}
