package org.quorate.diagnosis.check.dev;

import java.time.Duration;
import java.time.Instant;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.QdeviceFixCommands;
import org.quorate.diagnosis.finding.Severity;

/** Reports a QDevice certificate that has expired or expires soon. */
public final class QdeviceCertificateExpiryCheck extends HealthCheck {
    private static final Duration SOON = Duration.ofDays(30);

    public QdeviceCertificateExpiryCheck() {
        super("QR-DEV-003", DoctorCheckStage.RISK, "A QDevice certificate expires soon", """
                The certificate expires within 30 days, or has expired. After that, qnetd refuses the node's next
                connection. Quorate's qnetd renews certificates automatically; the original corosync-qnetd does not.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            QdeviceFacts device = node.facts().device();
            long leftMs = device == null || device.certificateEndsMs() == 0
                    ? Long.MAX_VALUE
                    : device.certificateEndsMs() - node.facts().takenMs();
            if (device != null && leftMs < SOON.toMillis()) {
                FindingBuilder finding = exam.report(
                                leftMs < 0 ? Severity.FAILURE : Severity.WARNING,
                                node.id(),
                                "the QDevice certificate on " + node
                                        + (leftMs < 0
                                                ? " has expired"
                                                : " expires in " + TextFormatting.duration(leftMs)))
                        .because("its expiry date is " + Instant.ofEpochMilli(device.certificateEndsMs()));
                if (leftMs < 0) {
                    finding.infers(Part.DEVICE_CERTIFICATE.of(node.id()));
                }
                new QdeviceFixCommands(exam).setUpAgain(finding, "");
            }
        }
    }
}
