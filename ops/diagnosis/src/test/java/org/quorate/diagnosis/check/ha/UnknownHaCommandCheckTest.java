package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.FakeClusterFacts.NOW;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.STATE;
import static org.quorate.diagnosis.check.ha.FakeHaCluster.healthy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.HaClusterState.Ignored;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UnknownHaCommandCheckTest {
    @Test
    void oneFindingNamesTheLatestRequestAndListsAll() {
        Finding finding = healthy()
                .all(STATE + "not_understood", List.of(new Ignored(NOW - 9000, "one"), new Ignored(NOW, "two")))
                .first(new UnknownHaCommandCheck(), Severity.WARNING);
        assertThat(finding.headline()).isEqualTo("The HA master did not understand two");
        assertThat(finding.evidence())
                .map(line -> line.replaceFirst(".*: ", ""))
                .containsExactly("two", "one");
    }
}
