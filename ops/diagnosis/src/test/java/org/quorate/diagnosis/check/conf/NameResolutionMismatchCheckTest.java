package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NameResolutionMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void thoseThatDoNotKnowTheNameAreNeverRight() {
        fakeClusterFacts.all("/conf/resolved/pvhp1", "").set(1, "/conf/resolved/pvhp1", "10.77.0.1");
        assertThat(fakeClusterFacts.report().findings())
                .extracting(Finding::node)
                .containsExactly(2L, 3L);
    }

    @Test
    void anInstallersLoopbackAddress() {
        Finding finding = fakeClusterFacts
                .all("/conf/resolved/pvhp1", "10.77.0.1")
                .set(1, "/conf/resolved/pvhp1", "127.0.1.1")
                .first(new NameResolutionMismatchCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("pvhp1 resolves to 127.0.1.1 on pvhp1 (node 1), but to 10.77.0.1");
        assertThat(finding.command())
                .isEqualTo("sed -i.old -E -e 's/\\spvhp1(\\s|$)/ /' -e '1i 10.77.0.1 pvhp1' /etc/hosts");
    }
}
