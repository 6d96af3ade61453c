package org.quorate.diagnosis.check.fs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class LostChangesCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void theCommandOnlyListsOnTheNodeThatLost() {
        Finding finding =
                fakeClusterFacts.set(2, "/tree/kept_trees", 2).first(new LostChangesCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("pvhp2", "lost changes");
        assertThat(finding.command()).isEqualTo("ssh root@10.77.0.2 'quorate fs conflicts'");
    }

    @Test
    void aReleaseThatKeepsNoTreesHasNoFinding() {
        assertThat(fakeClusterFacts.set(2, "/tree/kept_trees", null).report().findings())
                .isEmpty();
    }
}
