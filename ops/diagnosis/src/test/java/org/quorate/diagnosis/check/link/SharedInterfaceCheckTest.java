package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SharedInterfaceCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void allLinksOnBridgesOfGuests() {
        Finding finding = fakeClusterFacts
                .set(1, "/adapters/0/guests", List.of("tap100i0"))
                .set(1, "/adapters/1/guests", List.of("veth101i0"))
                .first(new SharedInterfaceCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("share their interfaces");
    }
}
