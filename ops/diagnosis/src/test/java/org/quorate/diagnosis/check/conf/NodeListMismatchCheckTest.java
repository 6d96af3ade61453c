package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class NodeListMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void otherVotes() {
        Finding finding = fakeClusterFacts
                .file(3, "nodelist.node.0.quorum_votes", "2")
                .first(new NodeListMismatchCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("a different node list");
        assertThat(finding.command()).isEqualTo(FakeClusterFacts.confOf1To3(""));
    }

    @Test
    void noNodeIsToldToLeaveWhileTheDecidingListIsUnknown() {
        fakeClusterFacts
                .file(1, "nodelist.node.1.name", "other")
                .file(1, "totem.config_version", "4")
                .silent(3);
        assertThat(fakeClusterFacts.report().findings())
                .filteredOn(finding -> finding.headline().contains("is not in the node list"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.advice()).startsWith("Either node may be"));
    }
}
