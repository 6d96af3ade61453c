package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.host.StandardPaths;

class UnfinishedKeyRotationCheckTest {
    private final FakeClusterFacts facts =
            new FakeClusterFacts(3).confAll("totem.secondary_keyfile", "/etc/corosync/authkey.next");

    @Test
    void anInterruptedRotationIsAWarning() {
        Finding finding = facts.first(new UnfinishedKeyRotationCheck(), Severity.WARNING);
        assertThat(finding.command()).isEqualTo("quorate pvecm rotate authkey");
    }

    @Test
    void theSecondPhaseIsFinishedByPvecmToo() {
        facts.confAll("totem.keyfile", StandardPaths.NEXT_AUTHKEY.toString())
                .confAll("totem.secondary_keyfile", StandardPaths.AUTHKEY.toString());
        Finding finding = facts.first(new UnfinishedKeyRotationCheck(), Severity.WARNING);
        assertThat(finding.command()).isEqualTo("quorate pvecm rotate authkey");
    }

    @ParameterizedTest
    @ValueSource(strings = {"totem.keyfile", "totem.secondary_keyfile"})
    void aKeyFileThatWasSetByHandGetsNoCommandThatPvecmRefuses(String key) {
        Finding finding = facts.confAll(key, "/root/key").first(new UnfinishedKeyRotationCheck(), Severity.WARNING);
        assertThat(finding.command()).doesNotContain("rotate");
        assertThat(finding.toString()).contains("remove totem.secondary_keyfile");
    }

    @Test
    void aClusterWithoutEncryptionGetsNoCommandThatPvecmRefuses() {
        facts.confAll("totem.crypto_cipher", "none").confAll("totem.crypto_hash", "none");
        assertThat(facts.report().findings())
                .filteredOn(finding -> finding.toString().contains("QR-CONF-017"))
                .singleElement()
                .asString()
                .contains("remove totem.secondary_keyfile");
    }

    @Test
    void aRunningRotationIsNoFinding() {
        assertThat(facts.set(2, "/tree/changing", true).report().findings()).isEmpty();
    }
}
