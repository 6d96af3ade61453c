package org.quorate.diagnosis.check.svc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class CrashLoopCheckTest {
    private final FakeClusterFacts fakeClusterFacts =
            new FakeClusterFacts(3).out(3).set(3, "/programs/0/age_ms", 3000);

    @Test
    void anEngineThatIsAlwaysYoungIsNoTransition() {
        List.of(23_000, 13_000, 3000)
                .forEach(ago -> fakeClusterFacts.log(3, ago, "Corosync Cluster Engine 3.1.7 starting up"));
        assertThat(fakeClusterFacts
                        .first(new CrashLoopCheck(), Severity.FAILURE)
                        .headline())
                .contains("pvhp3 (node 3) is in a crash loop");
    }

    @Test
    void restartsInOrderAreNone() {
        List.of(23_000, 13_000, 3000)
                .forEach(ago -> fakeClusterFacts.log(3, ago + 500, "Corosync Cluster Engine exiting normally").log(
                        3, ago, "Corosync Cluster Engine 3.1.7 starting up"));
        assertThat(fakeClusterFacts.report().findings()).isEmpty();
    }
}
