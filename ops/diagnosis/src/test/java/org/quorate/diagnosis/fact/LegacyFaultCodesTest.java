package org.quorate.diagnosis.fact;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.probe.FactsJson;

class LegacyFaultCodesTest {
    @Test
    void theSentencesOfOlderReleasesGetCodesAndAreStillSent() throws IOException {
        TrustFacts trust = FactsJson.MAPPER.readValue("""
    {"certificates": [{"fault": "was not issued by the cluster's present CA"}, {"fault": "is missing"}, {}],
     "ssh_faults": ["sshd has PermitRootLogin no", "root has no key pair /root/.ssh/id_rsa"]}
    """, TrustFacts.class);

        assertThat(trust.certificates())
                .extracting(TrustFacts.Certificate::code)
                .containsExactly(TrustFacts.CertificateFault.FOREIGN_CA, TrustFacts.CertificateFault.UNUSABLE, null);
        assertThat(trust.sshCodes())
                .containsExactly(TrustFacts.SshFault.ROOT_REFUSED, TrustFacts.SshFault.KEYS_NOT_SHARED);
        assertThat(FactsJson.MAPPER.valueToTree(trust).at("/ssh_faults/0").asText())
                .isEqualTo("sshd has PermitRootLogin no");
    }

    @Test
    void portsQueriesAndProblemsAreTranslatedToo() {
        assertThat(failure("the handshake has not finished yet", PortFacts.class)
                        .isPending())
                .isTrue();
        assertThat(failure("/etc/quorate/api.conf: line 1", PortFacts.class).fault())
                .isEqualTo(PortFacts.Fault.SETTINGS);
        assertThat(failure("refused; ssh: denied", NodeQueryResult.class).sshFailed())
                .isTrue();
        assertThat(new UnitDetails.Problem(
                                "qnetd-tls-failed", "", "The peer's certificate was issued by another CA", 0, false)
                        .distrustsQnetd())
                .isTrue();
    }

    private static <T> T failure(String text, Class<T> type) {
        return FactsJson.MAPPER.convertValue(Map.of("failure", text), type);
    }
}
