package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;

class ClusterVerificationTest {
    @Test
    void aHealthyClusterIsVerifiedAlsoWhileASettingAwaitsARestart() {
        FakeClusterFacts cluster = new FakeClusterFacts(3);
        assertThat(ClusterVerification.faults(cluster.facts())).isEmpty();
        cluster.all("/tree/settings/values/totem.netmtu", "1400");
        IntStream.rangeClosed(1, 3).forEach(id -> cluster.file(id, "totem.netmtu", "1400"));
        assertThat(ClusterVerification.faults(cluster.facts())).isEmpty();
    }

    @Test
    void aSettingWithWhichARestartedNodeCouldNotRejoinIsAFault() {
        FakeClusterFacts cluster = new FakeClusterFacts(3).all("/tree/settings/values/totem.cluster_name", "other");
        IntStream.rangeClosed(1, 3).forEach(id -> cluster.file(id, "totem.cluster_name", "other"));
        assertThat(ClusterVerification.faults(cluster.facts())).anyMatch(fault -> fault.contains("in force"));
    }

    @Test
    void aLinkThatIsDownAndAMissingOrUnprovenAnswerAreFaults() {
        assertThat(ClusterVerification.faults(new FakeClusterFacts(3).down(2, 1).facts()))
                .anyMatch(fault -> fault.contains("link 1"));
        for (FakeClusterFacts cluster : List.of(new FakeClusterFacts(3).late(2), new FakeClusterFacts(3).unproven(2))) {
            assertThat(ClusterVerification.faults(cluster.facts())).anyMatch(fault -> fault.contains("lacks facts"));
        }
    }

    @Test
    void aChangeInProgressExcusesNoFailure() {
        FakeClusterFacts cluster = new FakeClusterFacts(3).out(2).late(2).set(1, "/tree/changing", true);
        assertThat(ClusterVerification.faults(cluster.facts())).anyMatch(fault -> fault.contains("QR-NODE-004"));
    }
}
