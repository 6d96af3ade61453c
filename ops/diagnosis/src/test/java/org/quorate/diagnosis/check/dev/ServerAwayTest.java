package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.fact.QuorumDevice;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ServerAwayTest {
    private final Ward ward = new Ward(3);

    @Test
    void noConnection() {
        Finding finding = ward.all("/device", new QuorumDevice("witness", 5403, "Connection refused", 0))
                .first(new ServerAway(), Severity.WARNING);
        assertThat(finding.headline()).contains("server (qnetd) witness is unreachable");
        assertThat(finding.command()).isEqualTo("ssh root@witness systemctl start corosync-qnetd");
    }
}
