package org.quorate.diagnosis.check.dev;

import java.time.Duration;
import java.time.Instant;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.QuorumDevice;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** A quorum device's certificate is near its end. */
public final class DeviceCertificate extends Check {
    private static final Duration SOON = Duration.ofDays(30);

    public DeviceCertificate() {
        super("QR-DEV-003", Stage.RISK, "A quorum device's certificate is near its end", """
                It ends within 30 days, or has ended. The server then refuses the node at its next connection.
                Quorate's server renews certificates by itself; the original does not.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            QuorumDevice device = node.facts().device();
            long leftMs = device == null || device.certificateEndsMs() == 0
                    ? Long.MAX_VALUE
                    : device.certificateEndsMs() - node.facts().takenMs();
            if (device != null && leftMs < SOON.toMillis()) {
                exam.report(
                                leftMs < 0 ? Severity.FAILURE : Severity.WARNING,
                                node.id(),
                                "the certificate of the quorum device on " + node
                                        + (leftMs < 0 ? " has ended" : " ends in " + Words.duration(leftMs)))
                        .because("it is valid until " + Instant.ofEpochMilli(device.certificateEndsMs()))
                        .remedy(
                                "Set the device up anew, while all nodes are online.",
                                "pvecm qdevice remove",
                                "pvecm qdevice setup "
                                        + Words.quoted(device.host().replaceFirst("^-", "_")));
            }
        }
    }
}
