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

/** Reports a QDevice certificate that has expired or expires soon. */
public final class DeviceCertificate extends Check {
    private static final Duration SOON = Duration.ofDays(30);

    public DeviceCertificate() {
        super("QR-DEV-003", Stage.RISK, "A QDevice certificate expires soon", """
                The certificate expires within 30 days, or has expired. After that, qnetd refuses the node's next
                connection. Quorate's qnetd renews certificates automatically; the original corosync-qnetd does not.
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
                                "the QDevice certificate on " + node
                                        + (leftMs < 0 ? " has expired" : " expires in " + Words.duration(leftMs)))
                        .because("its expiry date is " + Instant.ofEpochMilli(device.certificateEndsMs()))
                        .remedy(
                                "Set up the QDevice again while all nodes are online.",
                                "pvecm qdevice remove",
                                "pvecm qdevice setup "
                                        + Words.quoted(device.host().replaceFirst("^-", "_")));
            }
        }
    }
}
