package org.quorate.diagnosis.check.conf;

import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Nodes have different transports. */
public final class OtherTransport extends Check {

    public OtherTransport() {
        super("QR-CONF-004", Stage.CONFIGURATION, "Nodes have different transports", """
                Nodes with knet, udpu and udp do not understand each other.
                """);
    }

    @Override
    public void examine(Examination exam) {
        Dissent.aboutConf(exam, conf -> "transport " + conf.text("totem.transport"))
                .forEach(each -> each.blameConf(exam, "transport"));
    }
}
