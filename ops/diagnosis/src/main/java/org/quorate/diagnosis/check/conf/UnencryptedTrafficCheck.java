package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a cluster whose traffic is neither encrypted nor authenticated. */
public final class UnencryptedTrafficCheck extends HealthCheck {

    public UnencryptedTrafficCheck() {
        super("QR-CONF-013", DoctorCheckStage.RISK, "Cluster traffic is not encrypted", """
                Anyone who can send a UDP packet to a node can read and forge cluster messages, including the files
                in /etc/pve. Only the knet transport supports encryption.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        CorosyncSettings settings = exam.cluster()
                .mainRing()
                .map(RingFacts::settings)
                .orElse(exam.cluster().own().facts().settings());
        if (settings.nodes().size() > 1 && !settings.isEncrypted()) {
            exam.report(Severity.WARNING, 0, "cluster traffic is neither encrypted nor authenticated")
                    .because("totem.crypto_hash is none")
                    .suggestFix("Create a key with corosync-keygen and copy it to all nodes."
                            + " Then, in the totem section, set 'secauth: on'"
                            + (settings.text("totem.transport").equals("knet")
                                    ? "."
                                    : " and 'transport: knet', and restart corosync on all nodes at the same time."));
        }
    }
}
