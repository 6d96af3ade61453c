package org.quorate.diagnosis.check.join;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class CertificateCheckTest {
    @Test
    void anExpiredCertificateIsRenewed() {
        Finding finding = FakeMounts.cluster()
                .set(1, "/tree/trust/certificates/1/not_after_ms", FakeMounts.YESTERDAY)
                .first(new CertificateCheck(), Severity.FAILURE);
        assertThat(finding.headline()).contains("expired 24 h ago");
        assertThat(finding.command()).isEqualTo("pvecm updatecerts --force");
    }

    @Test
    void halfARotationIsNotLeftToUpdatecerts() {
        Finding finding = FakeMounts.cluster()
                .all("/tree/trust/certificates/0/fault", "does not match its key, priv/pve-root-ca.key")
                .first(new CertificateCheck(), Severity.FAILURE);
        assertThat(finding.command()).isEmpty();
        assertThat(finding.toString()).contains("pvecm ca rotate");
    }

    @Test
    void aCaFromTheFutureIsNotLeftToARenewal() {
        Finding finding = FakeMounts.cluster()
                .all("/tree/trust/certificates/0/not_before_ms", 8_000_000_000_000L)
                .all("/tree/trust/certificates/0/not_after_ms", 9_000_000_000_000L)
                .first(new CertificateCheck(), Severity.FAILURE);
        assertThat(finding.advice()).contains("Check the clocks", "pvecm ca rotate");
    }

    @Test
    void aLostCaIsReportedOnce() {
        assertThat(FakeMounts.cluster()
                        .all("/tree/trust/certificates/0/fault", "is missing")
                        .all("/tree/trust/certificates/1/fault", "is missing")
                        .report()
                        .findings())
                .extracting(Finding::headline)
                .containsExactly("the certificate of the cluster's CA is missing");
    }

    @Test
    void theOperatorsCertificateIsNotReplaced() {
        Finding finding = FakeMounts.cluster()
                .set(1, "/tree/trust/certificates/1/fault", "is damaged")
                .set(1, "/tree/trust/certificates/1/of_cluster", false)
                .first(new CertificateCheck(), Severity.FAILURE);
        assertThat(finding.command()).isEmpty();
    }
}
