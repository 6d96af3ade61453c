package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.NodeMismatch;

/** Reports nodes that use different ciphers or hashes. */
public final class CipherMismatchCheck extends HealthCheck {

    public CipherMismatchCheck() {
        super("QR-CONF-005", DoctorCheckStage.CONFIGURATION, "Nodes use different ciphers", """
                A node drops the packets of any node that has a different crypto_cipher or crypto_hash, or none.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        NodeMismatch.aboutConf(
                        exam, conf -> conf.text("totem.crypto_cipher") + " with " + conf.text("totem.crypto_hash"))
                .forEach(each -> each.blameConf(exam, AffectedComponent.Setting.CIPHER, "cipher or hash"));
    }
}
