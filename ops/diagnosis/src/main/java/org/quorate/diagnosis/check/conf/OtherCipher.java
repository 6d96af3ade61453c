package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Nodes have different ciphers. */
public final class OtherCipher extends Check {

    public OtherCipher() {
        super("QR-CONF-005", Stage.CONFIGURATION, "Nodes have different ciphers", """
                Packets of a node with another crypto_cipher or crypto_hash, or with none, are dropped.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Dissent.aboutConf(exam, conf -> conf.text("totem.crypto_cipher") + " with " + conf.text("totem.crypto_hash"))
                .forEach(each -> each.blameConf(exam, "cipher or hash"));
    }
}
