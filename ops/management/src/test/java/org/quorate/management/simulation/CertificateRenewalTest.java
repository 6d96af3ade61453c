package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.host.ApiSettings;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.x509.CertificateIssuer;
import org.quorate.management.x509.Pem;

class CertificateRenewalTest {
    private final FakeCluster cluster = OperationScenarios.firstMachine();
    private final FakeNode node = cluster.node("a");

    CertificateRenewalTest() {
        assertThat(OperationScenarios.create().run(cluster)).isTrue();
        cluster.idle();
    }

    private X509Certificate certificate() {
        return Pem.certificates(node.files
                        .content(EtcPve.NODES.resolve("a/pve-ssl.pem"))
                        .getBytes(UTF_8))
                .getFirst();
    }

    private List<String> addresses() throws GeneralSecurityException {
        return CertificateIssuer.NodeNames.of("a", certificate()).orElseThrow().addresses().stream()
                .map(String::valueOf)
                .toList();
    }

    @Test
    void itIsRenewedShortlyBeforeItExpires() {
        X509Certificate first = certificate();
        cluster.advance(Duration.ofDays(700));
        assertThat(certificate()).isEqualTo(first);
        cluster.advance(Duration.ofDays(20));
        assertThat(certificate().getNotAfter().toInstant())
                .isAfter(cluster.now().plus(Duration.ofDays(700)));
    }

    @Test
    void itNamesANewAddressAsSoonAsNoInvitationDependsOnItsFingerprint() throws Exception {
        assertThat(addresses()).containsExactly("10.0.0.1", "10.0.1.1");
        JoinToken _ = JoinToken.issue(node.inspector(), Duration.ofMinutes(30));
        node.put(ApiSettings.FILE.toString(), "listen: 127.0.0.1, 10.0.2.1\n");
        cluster.advance(Duration.ofMinutes(29));
        assertThat(addresses()).hasSize(2);
        cluster.advance(Duration.ofMinutes(2));
        assertThat(addresses()).containsExactly("10.0.0.1", "10.0.1.1", "10.0.2.1");
    }

    @Test
    void theCaIsRenewedTwoYearsBeforeItExpiresAndNoFingerprintChanges() throws Exception {
        X509Certificate first = ca();
        cluster.advance(Duration.ofDays(3650 - 735));
        assertThat(ca()).isEqualTo(first);
        X509Certificate own = certificate();
        JoinToken _ = JoinToken.issue(node.inspector(), Duration.ofDays(7));
        cluster.advance(Duration.ofDays(3));

        assertThat(ca().getNotAfter().toInstant()).isAfter(cluster.now().plus(Duration.ofDays(3640)));
        assertThat(ca().getSubjectX500Principal()).isEqualTo(first.getSubjectX500Principal());
        assertThat(ca().getPublicKey()).isEqualTo(first.getPublicKey());
        assertThat(certificate()).isEqualTo(own);
    }

    @Test
    void aCaWithoutItsKeyIsNotReplacedButItsEndIsAnnounced() throws Exception {
        X509Certificate first = ca();
        node.files.delete(EtcPve.PRIVATE.resolve("pve-root-ca.key"));
        cluster.advance(Duration.ofDays(3630));
        assertThat(ca()).isEqualTo(first);
        assertThat(cluster.transcript)
                .anyMatch(line -> line.contains("CA expires") && line.contains("pvecm rotate ca"));
    }

    private X509Certificate ca() {
        return Pem.certificates(node.files
                        .content(EtcPve.ROOT.resolve("pve-root-ca.pem"))
                        .getBytes(UTF_8))
                .getFirst();
    }
}
