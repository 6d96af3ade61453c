package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.fact.TrustFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class SshTrustCheckTest {
    @Test
    void theLocalNodeSharesItsKeys() {
        Finding finding = FakeMounts.cluster()
                .set(1, "/tree/trust/ssh_faults", List.of("no link"))
                .first(new SshTrustCheck(), Severity.WARNING);
        assertThat(finding.command()).isEqualTo("pvecm updatecerts");
    }

    @Test
    void sharingTheKeysAgainIsNoFixForTheClientsConfiguration() {
        Finding finding = FakeMounts.cluster()
                .set(
                        1,
                        "/tree/trust/ssh_faults",
                        List.of("ssh cannot read its configuration: /etc/ssh/ssh_config: line 3"))
                .set(1, "/tree/trust/ssh_codes", List.of(TrustFacts.SshFault.CLIENT_CONFIGURATION))
                .first(new SshTrustCheck(), Severity.WARNING);
        assertThat(finding.command()).isEmpty();
        assertThat(finding.advice()).startsWith("Correct that file");
    }

    @Test
    void noCommandNeedsTheBrokenLogin() {
        Finding finding = FakeMounts.cluster()
                .set(2, "/tree/trust/ssh_faults", List.of("no link"))
                .first(new SshTrustCheck(), Severity.WARNING);
        assertThat(finding.command()).isEmpty();
    }

    @Test
    void theCodeDecidesWhateverTheSentenceSays() {
        Finding finding = FakeMounts.cluster()
                .set(1, "/tree/trust/ssh_faults", List.of("sshd has stopped"))
                .set(1, "/tree/trust/ssh_codes", List.of("OF_A_LATER_RELEASE", "NOT_LISTENING"))
                .first(new SshTrustCheck(), Severity.WARNING);

        assertThat(finding.advice()).contains("start sshd");
    }
}
