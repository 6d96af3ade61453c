package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports a cluster whose traffic is neither encrypted nor authenticated. */
public final class ClearText extends Check {

    public ClearText() {
        super("QR-CONF-013", Stage.RISK, "Cluster traffic is not encrypted", """
                Anyone who can send a UDP packet to a node can read and forge cluster messages, including the files
                in /etc/pve. Only the knet transport supports encryption.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Settings settings = exam.cluster().own().facts().settings();
        if (settings.nodes().size() > 1 && !settings.isEncrypted() && !exam.hasFailure()) {
            exam.report(Severity.WARNING, 0, "cluster traffic is neither encrypted nor authenticated")
                    .because("totem.crypto_hash is none")
                    .remedy("Create a key with corosync-keygen and copy it to all nodes."
                            + " Then, in the totem section, set 'secauth: on'"
                            + (settings.text("totem.transport").equals("knet")
                                    ? "."
                                    : " and 'transport: knet', and restart corosync on all nodes at the same time."));
        }
    }
}
