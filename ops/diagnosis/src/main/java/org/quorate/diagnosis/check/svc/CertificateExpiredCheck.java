package org.quorate.diagnosis.check.svc;

import java.util.stream.Stream;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.CertificateAdvice;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a node that presents an expired certificate on its HTTPS port. */
public final class CertificateExpiredCheck extends HealthCheck {

    public CertificateExpiredCheck() {
        super("QR-SVC-009", DoctorCheckStage.RISK, "A node's HTTPS certificate has expired", """
                By the node's own clock, the certificate that it presents has expired. Browsers and API clients that
                verify it refuse to connect. The nodes themselves compare fingerprints, and are not affected.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            ServiceFacts services = ServiceFacts.of(node.facts());
            Stream.concat(Stream.ofNullable(services.proxyPort()), Stream.ofNullable(services.port()))
                    .filter(port ->
                            port.works() && port.notAfterMs() < node.facts().takenMs())
                    .findFirst()
                    .ifPresent(port -> CertificateAdvice.give(
                            node,
                            exam.report(
                                            Severity.WARNING,
                                            node.id(),
                                            "the certificate on port " + port.port() + " of " + node + " has expired")
                                    .about(Part.PORT_CERTIFICATE.of(node.id()))
                                    .because("it expired "
                                            + TextFormatting.duration(
                                                    node.facts().takenMs() - port.notAfterMs())
                                            + " ago, and was issued by " + port.issuer()),
                            !port.issuer().contains("PVE Cluster Manager CA")));
        }
    }
}
