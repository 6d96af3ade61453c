package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class ReinstalledNodeCheckTest {
    @Test
    void noFileIsCopiedThere() {
        Finding finding = FakeMounts.cluster()
                .noEngine(3)
                .set(3, "/conf", null)
                .set(3, "/tree/settings", CorosyncSettings.NONE)
                .set(3, "/tree/view/local", true)
                .set(3, "/tree/view/conf_changed_ms", 0)
                .first(new ReinstalledNodeCheck(), Severity.FAILURE);
        assertThat(finding.advice()).contains("pvecm replace");
        assertThat(finding.command()).isEqualTo("quorate pvecm invite");
    }

    /** A new installation has no key of the cluster, so only its claim is kept. An impostor can make the same claim. */
    @Test
    void aClaimWithoutAProofIsReportedWithoutACommand() {
        ClusterFacts silent = FakeMounts.cluster().noEngine(3).silent(3).facts();
        List<NodeQueryResult> answers = new ArrayList<>(silent.answers());
        answers.set(2, new NodeQueryResult(3, "pvhp3", null, "10.0.0.3", NodeQueryResult.CLAIMS_NO_CLUSTER, 0, true));
        assertThat(Doctor.examine(new ClusterFacts(silent.own(), answers, null), false)
                        .findings())
                .filteredOn(finding -> finding.code().equals("QR-JOIN-005"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.command()).isEmpty());
    }
}
