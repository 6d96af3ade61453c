package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class AddressMissingCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void theInterfaceIsThatOfTheOthers() {
        Finding finding = fakeClusterFacts
                .down(1, 1)
                .set(1, "/adapters/1/addresses", Map.of())
                .first(new AddressMissingCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("is missing its address for link 1");
        assertThat(finding.command()).isEqualTo("ip address add local 10.77.1.1/24 dev eth1");
    }

    @Test
    void aNodeThatHasWokenUpInAnotherSubnetIsPointedToRenumbering() {
        FakeClusterFacts moved = FakeMounts.cluster()
                .out(1)
                .silent(2)
                .silent(3)
                .set(1, "/adapters/0/addresses", Map.of("10.88.0.1", 24))
                .set(1, "/adapters/1/addresses", Map.of("10.88.1.1", 24));
        assertThat(moved.first(new AddressMissingCheck(), Severity.FAILURE).advice())
                .startsWith("Assign the address")
                .contains("pvecm address renumber 10.77.0.1=NEW");

        Finding finding = moved.set(1, "/identity/addresses", List.of("10.88.0.1"))
                .first(new AddressMissingCheck(), Severity.FAILURE);
        assertThat(finding.evidence()).contains("its host name resolves to 10.88.0.1, which it has");
        assertThat(finding.advice())
                .startsWith("If the cluster has moved")
                .contains("pvecm address renumber 10.77.0.1=NEW");
    }

    @Test
    void anInterfaceThatIsDownIsBroughtUp() {
        Finding finding = fakeClusterFacts
                .down(1, 1)
                .set(1, "/adapters/1/addresses", Map.of())
                .set(1, "/adapters/1/up", false)
                .first(new AddressMissingCheck(), Severity.WARNING);
        assertThat(finding.command())
                .isEqualTo("ip link set dev eth1 up && ip address add local 10.77.1.1/24 dev eth1");
    }
}
