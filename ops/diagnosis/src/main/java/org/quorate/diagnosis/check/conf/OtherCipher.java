package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Reports nodes that use different ciphers or hashes. */
public final class OtherCipher extends Check {

    public OtherCipher() {
        super("QR-CONF-005", Stage.CONFIGURATION, "Nodes use different ciphers", """
                A node drops the packets of any node that has a different crypto_cipher or crypto_hash, or none.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Dissent.aboutConf(exam, conf -> conf.text("totem.crypto_cipher") + " with " + conf.text("totem.crypto_hash"))
                .forEach(each -> each.blameConf(exam, "cipher or hash"));
    }
}
