package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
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
    void theCardIsTheCauseIfItBlocksTheCImplementation() {
        Finding finding = withUnresponsiveDaemon()
                .set(2, "/programs/0/is_quorate", false)
                .first(new StuckInterfaceCheck(), Severity.FAILURE);
        assertThat(finding.symptoms()).extracting(Finding.Symptom::code).contains("QR-NODE-004");
    }

    @Test
    void itDoesNotExplainThatQuoratesDaemonIsUnresponsive() {
        assertThat(withUnresponsiveDaemon().report().findings())
                .extracting(Finding::code)
                .contains("QR-LINK-029", "QR-NODE-004");
    }

    @Test
    void itDoesNotExplainAnotherLinkOfACorosyncThatAnswers() {
        assertThat(cluster.out(2)
                        .set(2, "/programs/0/is_quorate", false)
                        .report()
                        .findings())
                .extracting(Finding::code)
                .contains("QR-LINK-029", "QR-NODE-008");
    }

    private FakeClusterFacts withUnresponsiveDaemon() {
        return cluster.out(2).echoes(2, 1, "answered", 0).late(2);
    }

    @Test
    void aQueueThatTheLinkDoesNotNeedIsNoFinding() {
        assertThat(cluster.report().findings()).isEmpty();
    }
}
