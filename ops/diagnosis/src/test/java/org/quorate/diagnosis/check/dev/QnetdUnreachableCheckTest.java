package org.quorate.diagnosis.check.dev;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class QnetdUnreachableCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void noConnection() {
        Finding finding = fakeClusterFacts
                .confAll("quorum.device.net.host", "local-name")
                .all("/device", new QdeviceFacts("witness", 5403, "Connection refused", 0))
                .first(new QnetdUnreachableCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("server (qnetd) witness is unreachable");
        assertThat(finding.command()).isEqualTo("ssh root@local-name systemctl start corosync-qnetd");
    }
}
