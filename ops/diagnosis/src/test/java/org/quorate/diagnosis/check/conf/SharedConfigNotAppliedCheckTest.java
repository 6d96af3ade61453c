package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SharedConfigNotAppliedCheckTest {
    @Test
    void aHarmlessEditGetsAHigherVersion() {
        Finding finding =
                FakeMounts.edited("totem.join", "60").first(new SharedConfigNotAppliedCheck(), Severity.WARNING);
        assertThat(finding.headline()).contains("without raising config_version, and has not");
        assertThat(finding.command()).contains("\\1 4/' /etc/pve/corosync.conf >");
    }

    @Test
    void aChangeOfVotesIsNotAppliedUnasked() {
        Finding finding = FakeMounts.edited("nodelist.node.0.quorum_votes", "3")
                .first(new SharedConfigNotAppliedCheck(), Severity.WARNING);
        assertThat(finding.command()).contains("/root/corosync.conf.rejected", "/etc/corosync/corosync.conf >");
    }

    @Test
    void theKeyOfAnotherNodeIsStillCompared() {
        assertThat(FakeMounts.edited("totem.config_version", "1")
                        .out(3)
                        .set(3, "/conf/key_fingerprint", "bb")
                        .report()
                        .findings())
                .extracting(Finding::code)
                .startsWith("QR-CONF-006", "QR-CONF-021");
    }

    @Test
    void aRefusalIsQuoted() {
        Finding finding = FakeMounts.edited("totem.config_version", "4")
                .set(2, "/tree/replication/refused_version", 4)
                .set(2, "/tree/replication/refusal", "different IP families")
                .first(new SharedConfigNotAppliedCheck(), Severity.WARNING);
        assertThat(String.join("\n", finding.evidence())).contains("pmxcfs on pvhp2: different IP families");
        assertThat(finding.command()).contains("\\1 5/");
    }

    @Test
    void aSyntaxErrorIsQuoted() {
        Finding finding = FakeMounts.cluster()
                .all("/tree/settings", CorosyncSettings.NONE)
                .all("/tree/view/conf_error", "line 9: missing brace")
                .first(new SharedConfigNotAppliedCheck(), Severity.WARNING);
        assertThat(String.join("\n", finding.evidence())).contains("line 9");
    }

    @Test
    void addressesThatWereReplacedByHandAreNamed() {
        String address = "nodelist.node.0.ring0_addr";
        FakeClusterFacts renumbered = FakeMounts.cluster();
        for (long id = 1; id <= 3; id++) {
            renumbered.conf(id, address, "10.88.0.1").set(id, "/conf/changed_ms", FakeMounts.MINUTE_AGO);
        }
        assertThat(renumbered
                        .first(new LocalConfigEditCheck(), Severity.WARNING)
                        .evidence()
                        .getFirst())
                .containsSubsequence("pvhp1 as node 1 at 10.88.0.1", "/etc/pve has", "pvhp1 as node 1 at 10.77.0.1")
                .doesNotContain("pvhp2 as node");

        // Proxmox's pmxcfs writes the old address back.
        Finding finding = renumbered.file(3, address, "10.77.0.1").report().findings().stream()
                .filter(each -> each.code().equals(new SharedConfigNotAppliedCheck().code()))
                .findFirst()
                .orElseThrow();
        assertThat(finding.evidence().getLast()).containsSubsequence("10.77.0.1", "the cluster runs with", "10.88.0.1");
    }
}
