package org.quorate.diagnosis.fact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;

class HaUseTest {
    private static FakeClusterFacts onlyNodeTwoCanTell() {
        return FakeMounts.cluster().set(1, "/tree/state", "SILENT").silent(3);
    }

    @Test
    void onlyANodeWithTheCurrentFilesRulesHaOut() {
        assertThat(HaUse.of(onlyNodeTwoCanTell().facts())).isEqualTo(HaUse.UNUSED);
        assertThat(List.of(
                        onlyNodeTwoCanTell().set(2, "/tree", null),
                        onlyNodeTwoCanTell().set(2, "/tree/state", "READ_ONLY"),
                        onlyNodeTwoCanTell().set(2, "/tree/view/local", true),
                        onlyNodeTwoCanTell().unproven(2)))
                .map(cluster -> HaUse.of(cluster.facts()))
                .containsOnly(HaUse.UNKNOWN);
    }
}
