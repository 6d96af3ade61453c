package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Severity;

class StuckInterfaceCheckTest {
    private final FakeClusterFacts cluster = new FakeClusterFacts(3).set(2, "/adapters/1/stuck_queue", "sent nothing");

    @Test
    void theCardOfALinkThatIsDown() {
        assertThat(cluster.down(2, 1)
                        .first(new StuckInterfaceCheck(), Severity.WARNING)
                        .headline())
                .isEqualTo("eth1 on pvhp2 (node 2) does not send the packets of link 1");
    }

    @Test
    void aQueueThatTheLinkDoesNotNeedIsNoFinding() {
        assertThat(cluster.report().findings()).isEmpty();
    }
}
